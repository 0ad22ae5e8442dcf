# Select Store.Cart and kill it. Then try :one_for_one.
defmodule Store do
  def start_link do
    Supervisor.start_link(
      [Store.Stock, Store.Cart, Store.Total],
      strategy: :rest_for_one,
      name: Store
    )
  end

  def buy(item, price) do
    Agent.update(Store.Stock, &(&1 - 1))
    Agent.update(Store.Cart, &[item | &1])
    Agent.update(Store.Total, &(&1 + price))
  end
end

defmodule Store.Stock do
  use Agent

  def start_link(_) do
    Agent.start_link(fn -> 10 end, name: __MODULE__)
  end
end

defmodule Store.Cart do
  use Agent

  def start_link(_) do
    Agent.start_link(fn -> [] end, name: __MODULE__)
  end
end

defmodule Store.Total do
  use Agent

  def start_link(_) do
    Agent.start_link(fn -> 0 end, name: __MODULE__)
  end
end
