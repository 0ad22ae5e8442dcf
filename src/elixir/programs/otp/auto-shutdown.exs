Process.flag(:trap_exit, true)

job = fn id ->
  task = {Task, fn -> Process.sleep(20 * id) && IO.puts("job #{id} done") end}
  Supervisor.child_spec(task, id: id, significant: true)
end

{:ok, supervisor} = Supervisor.start_link([job.(1), job.(3)], strategy: :one_for_one, auto_shutdown: :all_significant)
receive do: ({:EXIT, ^supervisor, reason} -> IO.inspect(reason))
