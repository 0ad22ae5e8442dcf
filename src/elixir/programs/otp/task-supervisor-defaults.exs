test = self()
{:ok, _} = Supervisor.start_link([{Task.Supervisor, name: Tasks, restart: :transient}], strategy: :one_for_one)
{:ok, plain} = Task.Supervisor.start_link()

for {supervisor, options} <- [{Tasks, []}, {Tasks, [restart: :temporary]}, {plain, []}] do
  work = fn -> send(test, :started) && Process.sleep(:infinity) end
  {:ok, pid} = Task.Supervisor.start_child(supervisor, :erlang, :apply, [work, []], options)
  receive do: (:started -> Process.exit(pid, :kill))
  IO.inspect(receive(do: (:started -> :restarted), after: (200 -> :gone)))
end
