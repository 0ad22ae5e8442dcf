defmodule Shop.Stock do
  @moduledoc "How many of each item are left."
  use Agent

  def start_link(_), do: Agent.start_link(fn -> %{tea: 500, coffee: 500, cocoa: 500} end, name: __MODULE__)

  def take(item), do: Agent.update(__MODULE__, &Map.update!(&1, item, fn left -> left - 1 end))
end
