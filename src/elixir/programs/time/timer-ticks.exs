defmodule Idle do
  use GenServer
  def init(owner), do: {:ok, owner}
  def handle_cast(:wait, owner), do: {:noreply, owner, 10}
  def handle_call(:never, _from, owner), do: {:noreply, owner}
  def handle_info(:timeout, owner), do: {:noreply, tap(owner, &send(&1, :tick))}
end

{:ok, idle} = GenServer.start_link(Idle, self())
tick = fn _ -> receive do: (message when message == :tick or elem(message, 2) == :tick -> :ok) end
task = Task.async(fn -> Process.sleep(:infinity) end)

waits = [
  sleep: fn -> Process.sleep(10) end,
  send_after: fn -> tick.(Process.send_after(self(), :tick, 10)) end,
  start_timer: fn -> tick.(:erlang.start_timer(10, self(), :tick)) end,
  apply_after: fn -> tick.(:timer.apply_after(10, Kernel, :send, [self(), :tick])) end,
  server: fn -> tick.(GenServer.cast(idle, :wait)) end,
  yield: fn -> Task.yield(task, 10) end,
  call: fn -> try(do: GenServer.call(idle, :never, 10), catch: (:exit, _ -> :ok)) end
]

for {name, wait} <- waits do
  began = System.monotonic_time(:millisecond)
  for _ <- 1..5, do: wait.()
  IO.puts("#{name}: #{System.monotonic_time(:millisecond) - began >= 54}")
end

IO.inspect(Process.read_timer(Process.send_after(self(), :never, 5000)) <= 5000)
