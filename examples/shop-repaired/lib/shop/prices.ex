defmodule Shop.Prices do
  @moduledoc "Prices in cents, at the current exchange rate. Callers read a table, which the server refreshes."
  use GenServer

  @prices %{tea: 300, coffee: 450, cocoa: 380}

  def start_link(_), do: GenServer.start_link(__MODULE__, nil, name: __MODULE__)

  def get(item), do: :ets.lookup_element(__MODULE__, item, 2)

  @impl true
  def init(nil) do
    :ets.new(__MODULE__, [:named_table, read_concurrency: true])
    {:ok, refresh()}
  end

  @impl true
  def handle_info(:refresh, _timer), do: {:noreply, refresh()}

  defp refresh do
    rate = exchange_rate()
    :ets.insert(__MODULE__, for({item, cents} <- @prices, do: {item, round(cents * rate)}))
    Process.send_after(self(), :refresh, 1000)
  end

  # The sleep stands for a request to a bank.
  defp exchange_rate do
    Process.sleep(20)
    1.1
  end
end
