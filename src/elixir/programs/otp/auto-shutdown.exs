Process.flag(:trap_exit, true)

job = fn id ->
  task = {Task, fn -> receive do: (:go -> IO.puts("job #{id} done")) end}
  Supervisor.child_spec(task, id: id, significant: true)
end

{:ok, supervisor} = Supervisor.start_link([job.(1), job.(3)], strategy: :one_for_one, auto_shutdown: :all_significant)

for {_, pid, _, _} <- Enum.sort(Supervisor.which_children(supervisor)) do
  # A supervisor that stopped with the first job would kill the second during this pause.
  Process.sleep(20)
  ended = Process.monitor(pid)
  send(pid, :go)
  receive do: ({:DOWN, ^ended, _, _, _} -> :ok)
end

receive do: ({:EXIT, ^supervisor, reason} -> IO.inspect(reason))
