defmodule Shop.Cart do
  @moduledoc "The items that one customer has chosen."

  def open do
    {:ok, cart} = Agent.start(fn -> [] end)
    cart
  end

  def add(cart, item), do: Agent.update(cart, &[item | &1])

  def take_all(cart), do: Agent.get_and_update(cart, &{&1, []})
end
