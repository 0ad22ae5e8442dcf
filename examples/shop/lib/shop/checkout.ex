defmodule Shop.Checkout do
  @moduledoc "Keeps a cart for each customer, and turns it into an order."
  use GenServer
  alias Shop.{Cart, Mailer, Orders, Payments, Prices, Stock}

  def start_link(_), do: GenServer.start_link(__MODULE__, nil, name: __MODULE__)

  def add(customer, item), do: Cart.add(cart_of(customer), item)

  def pay(customer) do
    items = Cart.take_all(cart_of(customer))
    order = %{customer: customer, total: Enum.sum(Enum.map(items, &Prices.get/1))}

    with :ok <- Payments.charge(order.total) do
      Enum.each(items, &Stock.take/1)
      GenServer.call(__MODULE__, {:paid, order})
    end
  end

  defp cart_of(customer), do: GenServer.call(__MODULE__, {:cart, customer})

  @impl true
  def init(nil) do
    spawn(fn -> report_revenue() end)
    {:ok, %{}}
  end

  @impl true
  def handle_call({:cart, customer}, _from, carts) do
    carts = Map.put_new_lazy(carts, customer, &Cart.open/0)
    {:reply, carts[customer], carts}
  end

  def handle_call({:paid, order}, _from, carts) do
    Orders.record(order)
    Mailer.send_receipt(order)
    {:reply, {:ok, order}, carts}
  end

  defp report_revenue do
    Process.sleep(5000)
    IO.puts("revenue: #{Orders.revenue()} cents")
    report_revenue()
  end
end
