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
    Process.send_after(self(), :report, 5000)
    {:ok, %{}}
  end

  @impl true
  def handle_call({:cart, customer}, _from, carts) do
    carts = Map.put_new_lazy(carts, customer, &open_cart/0)
    {:reply, carts[customer], carts}
  end

  def handle_call({:paid, order}, _from, carts) do
    Orders.record(order)
    Mailer.send_receipt(order)
    {:reply, {:ok, order}, carts}
  end

  @impl true
  def handle_info(:report, carts) do
    IO.puts("revenue: #{Orders.revenue()} cents")
    Process.send_after(self(), :report, 5000)
    {:noreply, carts}
  end

  # A customer whose cart has crashed gets a new one.
  def handle_info({:DOWN, _ref, :process, cart, _reason}, carts),
    do: {:noreply, Map.reject(carts, fn {_customer, pid} -> pid == cart end)}

  defp open_cart do
    cart = Cart.open()
    Process.monitor(cart)
    cart
  end
end
