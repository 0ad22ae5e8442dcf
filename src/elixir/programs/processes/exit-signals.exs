main = self()

for trap? <- [false, true], reason <- [:normal, :shutdown, :kill] do
  {pid, ref} =
    spawn_monitor(fn ->
      Process.flag(:trap_exit, trap?)
      send(main, :ready)

      receive do
        {:EXIT, _, reason} -> exit({:trapped, reason})
        :finish -> exit(:survived)
      end
    end)

  receive do: (:ready -> Process.exit(pid, reason))
  send(pid, :finish)
  receive do: ({:DOWN, ^ref, :process, ^pid, outcome} -> IO.inspect({trap?, reason, outcome}))
end
