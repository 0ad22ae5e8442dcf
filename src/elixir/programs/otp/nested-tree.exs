defmodule Cache do
  use Agent
  def start_link(_), do: Agent.start_link(fn -> :fresh end, name: __MODULE__)
end

defmodule Branch do
  use Supervisor
  def start_link(_), do: Supervisor.start_link(__MODULE__, :ok, name: __MODULE__)
  @impl true
  def init(:ok), do: Supervisor.init([Cache], strategy: :one_for_one, max_restarts: 1)
end

{:ok, root} = Supervisor.start_link([Branch, {Task.Supervisor, name: Tasks}], strategy: :one_for_one)
IO.inspect(for {id, _, type, modules} <- Supervisor.which_children(root), do: {id, type, modules})
IO.inspect(Enum.sort(Supervisor.count_children(root)))
branch = Process.whereis(Branch)

for _ <- 1..2 do
  Agent.update(Cache, fn _ -> :stale end)
  Process.exit(Process.whereis(Cache), :kill)
  Process.sleep(20)
  IO.inspect({Agent.get(Cache, & &1), same_branch: Process.whereis(Branch) == branch})
end
