# Dumps a real application, then kills each of its processes in a fresh copy and prints what restarted and what stopped.
[dump_script, path] = System.argv()
Code.require_file(dump_script)
:logger.set_primary_config(:level, :none)
Process.flag(:trap_exit, true)

for name <- [Session, Upload] do
  defmodule name do
    def start_link, do: Agent.start_link(fn -> nil end)
  end
end

defmodule Fixture do
  def start do
    {:ok, root} =
      Supervisor.start_link(
        [
          worker(:repo),
          worker(:once, :temporary),
          supervisor(:pipeline, :rest_for_one, [
            worker(:source),
            supervisor(:stages, :one_for_all, [worker(:parse), worker(:cache, :temporary), worker(:store, :transient)]),
            worker(:sink)
          ]),
          supervisor(:strict, :one_for_one, [worker(:fragile), worker(:bystander)], max_restarts: 0),
          Map.put(supervisor(:optional, :one_for_one, [worker(:extra)], max_restarts: 0), :restart, :transient),
          %{id: :sessions, start: {DynamicSupervisor, :start_link, [[strategy: :one_for_one]]}, type: :supervisor}
        ],
        strategy: :one_for_one
      )

    sessions = pids(root)["sessions"]
    {:ok, _} = DynamicSupervisor.start_child(sessions, %{id: 1, start: {Session, :start_link, []}})
    {:ok, _} = DynamicSupervisor.start_child(sessions, %{id: 2, start: {Upload, :start_link, []}, restart: :temporary})
    root
  end

  def pids(supervisor) do
    for {id, pid, type, [module]} <- Supervisor.which_children(supervisor), is_pid(pid), reduce: %{} do
      found ->
        name = if id == :undefined, do: inspect(module), else: to_string(id)
        found |> Map.put(name, pid) |> Map.merge(if type == :supervisor, do: pids(pid), else: %{})
    end
  end

  # The tree is at rest when the victim is gone and five readings in a row agree.
  def settled(root, last \\ nil, same \\ 0) do
    Process.sleep(10)
    now = try do pids(root) catch :exit, _ -> nil end
    if now != nil and same == 5, do: now, else: settled(root, now, if(now != nil and now == last, do: same + 1, else: 0))
  end

  defp worker(id, restart \\ :permanent), do: %{id: id, start: {Agent, :start_link, [fn -> nil end]}, restart: restart}

  defp supervisor(id, strategy, children, options \\ []),
    do: %{id: id, start: {Supervisor, :start_link, [children, [strategy: strategy] ++ options]}, type: :supervisor}
end

first = Fixture.start()
DumpTree.write(first, path)

for victim <- Map.keys(Fixture.pids(first)) do
  root = Fixture.start()
  before = Fixture.pids(root)
  monitor = Process.monitor(before[victim])
  Process.exit(before[victim], :kill)
  receive do: ({:DOWN, ^monitor, _, _, _} -> :ok)
  later = Fixture.settled(root)
  {restarts, stops} = before |> Enum.filter(fn {id, pid} -> later[id] != pid end) |> Enum.map(&elem(&1, 0)) |> Enum.split_with(&later[&1])
  IO.puts("#{victim};#{Enum.join(Enum.sort(restarts), ",")};#{Enum.join(Enum.sort(stops), ",")}")
  Supervisor.stop(root)
end
