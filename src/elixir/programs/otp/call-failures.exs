Logger.configure(level: :none)

defmodule Fragile do
  use GenServer
  def init(nil), do: {:ok, nil}
  def handle_call(:slow, _, state), do: {:reply, Process.sleep(40), state}
  def handle_call(:self, _, state), do: {:reply, GenServer.call(Fragile, :slow), state}
  def handle_call(:raise, _, _), do: raise(ArgumentError, "no")
  def handle_call(:throw, _, state), do: throw({:reply, :thrown, state})
  def handle_call(:bad, _, _), do: :nonsense
  def handle_call(:stop, _, state), do: {:stop, :normal, state}
  def handle_call({:divide, n}, _, state), do: {:reply, 1 / n, state}
end

for request <- [:self, :raise, :throw, :bad, :stop, {:divide, 0}, :unknown] do
  GenServer.start(Fragile, nil, name: Fragile)

  try do
    IO.inspect(GenServer.call(Fragile, request))
  catch
    :exit, {{reason, [_ | _]}, call} -> IO.inspect({reason, call})
    :exit, reason -> IO.inspect(reason)
  end
end

for timeout <- [100, 5] do
  try do
    GenServer.call(Fragile, :slow, timeout)
  catch
    :exit, reason -> IO.puts(Exception.format_exit(reason))
  end

  GenServer.start(Fragile, nil, name: Fragile)
end

Process.sleep(80)
IO.inspect(Process.info(self(), :messages), label: "a late reply is dropped")
