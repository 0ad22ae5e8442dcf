defmodule Ticker do
  use GenServer

  def init(listener) do
    send(self(), :tick)
    {:ok, %{listener: listener, count: 0}}
  end

  def handle_info(:tick, %{count: 4} = state), do: {:stop, :normal, state}

  def handle_info(:tick, state) do
    send(state.listener, {:count, state.count})
    Process.send_after(self(), :tick, 5)
    {:noreply, Map.update!(state, :count, &(&1 + 1))}
  end

  def terminate(_reason, state), do: send(state.listener, :done)
end

GenServer.start_link(Ticker, self())
Stream.repeatedly(fn -> receive do: (message -> message) end) |> Enum.take_while(&(&1 != :done)) |> IO.inspect()
