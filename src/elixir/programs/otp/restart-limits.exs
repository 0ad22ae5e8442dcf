# How many kills of a child each supervisor of the standard library survives, when no limit is given.
Logger.configure(level: :none)
Process.flag(:trap_exit, true)

defmodule Plain do
  def init(child), do: {:ok, {%{}, [child]}}
end

defmodule Static do
  use Supervisor
  def init(child), do: Supervisor.init([child], strategy: :one_for_one)
end

defmodule Dynamic do
  use DynamicSupervisor
  def init(_), do: DynamicSupervisor.init([])
end

defmodule Kills do
  def survived({:ok, supervisor}, count \\ 0) do
    [{_, child, _, _} | _] = Supervisor.which_children(supervisor)
    Process.exit(child, :kill)

    receive do
      {:EXIT, ^supervisor, reason} -> {count, reason}
    after
      100 -> survived({:ok, supervisor}, count + 1)
    end
  end
end

child = Agent.child_spec(fn -> nil end)
with_child = fn {:ok, pid} -> with {:ok, _} <- DynamicSupervisor.start_child(pid, child), do: {:ok, pid} end

with_task = fn {:ok, pid} ->
  {:ok, _} = Task.Supervisor.start_child(pid, fn -> Process.sleep(:infinity) end, restart: :permanent)
  {:ok, pid}
end

for {name, start} <- [
      unique_registry: fn -> Registry.start_link(keys: :unique, name: Unique) end,
      duplicate_registry: fn -> Registry.start_link(keys: :duplicate, name: Duplicate) end,
      supervisor: fn -> Supervisor.start_link([child], strategy: :one_for_one) end,
      supervisor_module: fn -> Supervisor.start_link(Static, child) end,
      erlang_supervisor: fn -> :supervisor.start_link(Plain, child) end,
      dynamic_supervisor: fn -> with_child.(DynamicSupervisor.start_link([])) end,
      dynamic_module: fn -> with_child.(DynamicSupervisor.start_link(Dynamic, nil)) end,
      task_supervisor: fn -> with_task.(Task.Supervisor.start_link()) end,
      partition_supervisor: fn -> PartitionSupervisor.start_link(child_spec: child, name: Parts) end
    ] do
  IO.inspect(Kills.survived(start.()), label: name)
end
