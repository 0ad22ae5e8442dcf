Process.send_after(self(), :third, 60)
Process.send_after(self(), :first, 5)
Process.register(self(), :main)
Process.send_after(:main, :second, 30)
cancelled = Process.send_after(self(), :never, 10_000)
IO.inspect(Process.read_timer(cancelled) > 5000)
IO.inspect({is_integer(Process.cancel_timer(cancelled)), Process.cancel_timer(cancelled)})

for _ <- 1..3, do: receive(do: (message -> IO.inspect(message)))

timer = :erlang.start_timer(1, self(), :tick)
receive do: ({:timeout, ^timer, message} -> IO.inspect({message, Process.read_timer(timer)}))

Process.cancel_timer(timer, async: true)
receive do: ({:cancel_timer, ^timer, left} -> IO.inspect(left))
