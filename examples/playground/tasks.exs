# Tasks run at the same time. An Agent keeps their results.
# Try: Prices.all()
defmodule Prices do
  def start_link do
    Agent.start_link(fn -> %{} end, name: Prices)
  end

  def all, do: Agent.get(Prices, & &1)

  def fetch(items) do
    items
    |> Enum.map(&Task.async(Prices, :look_up, [&1]))
    |> Task.await_many()
  end

  def look_up(item) do
    price = String.length(item)
    Process.sleep(100 * price)
    Agent.update(Prices, &Map.put(&1, item, price))
    price
  end
end
