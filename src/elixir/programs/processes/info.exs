main = self()

pid = spawn_link(fn ->
  Process.flag(:trap_exit, true)
  Process.put(:role, :idle)
  send(main, :ready)
  receive do: (:stop -> :ok)
end)

receive do: (:ready -> :ok)
for n <- 1..3, do: send(pid, {:job, n})
ref = Process.monitor(pid)
IO.inspect(Process.info(pid, [:messages, :message_queue_len, :trap_exit, :dictionary]))
IO.inspect(Process.info(pid, [:links, :monitored_by, :parent]) == [links: [main], monitored_by: [main], parent: main])
IO.inspect({Process.info(main, :status), Process.info(pid)[:message_queue_len], pid in Process.list()})
send(pid, :stop)
receive do: ({:DOWN, ^ref, _, _, _} -> IO.inspect({Process.info(pid), Process.info(pid, :links)}))
