defmodule Shop.Orders do
  @moduledoc "The orders that have been paid."
  use Agent

  def start_link(_), do: Agent.start_link(fn -> [] end, name: __MODULE__)

  def record(order), do: Agent.update(__MODULE__, &[order | &1])

  def revenue, do: Agent.get(__MODULE__, fn orders -> Enum.sum(Enum.map(orders, & &1.total)) end)
end
