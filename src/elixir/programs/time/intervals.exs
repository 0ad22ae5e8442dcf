{:ok, ticker} = :timer.send_interval(5, :tick)
{:ok, never} = :timer.send_after(:timer.seconds(10), :never)
for count <- 1..3, do: receive(do: (:tick -> IO.puts("tick #{count}")))
IO.inspect({:timer.cancel(ticker), :timer.cancel(never), :timer.send_after(-1, :x)})

drain = fn drain -> receive do _ -> drain.(drain) after 0 -> :ok end end
drain.(drain)
receive do message -> IO.inspect(message) after 30 -> IO.puts("quiet") end

# An interval ends with the process that started it.
parent = self()
{_, ref} = spawn_monitor(fn -> :timer.apply_interval(200, Kernel, :send, [parent, :orphan]) end)
receive do: ({:DOWN, ^ref, _, _, _} -> :ok)
receive do message -> IO.inspect(message) after 250 -> IO.puts("still quiet") end
