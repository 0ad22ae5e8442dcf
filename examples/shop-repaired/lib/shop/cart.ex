defmodule Shop.Cart do
  @moduledoc "The items that one customer has chosen."
  use Agent, restart: :temporary

  def start_link(_), do: Agent.start_link(fn -> [] end)

  def open do
    {:ok, cart} = DynamicSupervisor.start_child(Shop.Carts, __MODULE__)
    cart
  end

  def add(cart, item), do: Agent.update(cart, &[item | &1])

  def take_all(cart), do: Agent.get_and_update(cart, &{&1, []})
end
