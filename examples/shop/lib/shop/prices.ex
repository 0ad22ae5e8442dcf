defmodule Shop.Prices do
  @moduledoc "Prices in cents, at the current exchange rate."
  use GenServer

  def start_link(_), do: GenServer.start_link(__MODULE__, nil, name: __MODULE__)

  def get(item), do: GenServer.call(__MODULE__, {:get, item})

  @impl true
  def init(nil), do: {:ok, %{tea: 300, coffee: 450, cocoa: 380}}

  @impl true
  def handle_call({:get, item}, _from, prices) do
    rate = exchange_rate()
    {:reply, round(prices[item] * rate), prices}
  end

  # The sleep stands for a request to a bank.
  defp exchange_rate do
    Process.sleep(20)
    1.1
  end
end
