# Mix ignores this file. The simulator runs `workload/0` once the application has started.
defmodule Shop.Simulation do
  use MABEAM.Simulation, nodes: 1

  def workload do
    visitors = for visitor <- 1..40, do: Task.async(fn -> browse(visitor) end)
    buy(1)
    Task.await_many(visitors, :infinity)
  end

  defp browse(visitor) do
    Shop.Prices.get(Enum.random([:tea, :coffee, :cocoa]))
    Process.sleep(Enum.random(100..300))
    browse(visitor)
  end

  defp buy(customer) do
    Shop.Checkout.add(customer, :tea)
    {:ok, _order} = Shop.Checkout.pay(customer)
    Process.sleep(1000)
    buy(customer + 1)
  end
end
