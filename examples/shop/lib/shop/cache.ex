defmodule Shop.Cache do
  @moduledoc "Remembers rendered pages."
  use Agent

  def start(name), do: Agent.start(fn -> %{} end, name: name)

  def start_link(name), do: Agent.start_link(fn -> %{} end, name: name)

  def fetch(cache, key, render) do
    Agent.get_and_update(cache, fn pages ->
      pages = Map.put_new_lazy(pages, key, render)
      {pages[key], pages}
    end)
  end
end
