{:ok, top} =
  Supervisor.start_link(
    [
      {PartitionSupervisor,
       child_spec: {Agent, fn -> nil end},
       name: Parts,
       partitions: 3,
       with_arguments: fn [_], n -> [fn -> n end] end}
    ],
    strategy: :one_for_one
  )

at = &{:via, PartitionSupervisor, {Parts, &1}}
IO.inspect(for key <- [0, 4, -2, :a, "b"], do: Agent.get(at.(key), & &1))
IO.inspect({PartitionSupervisor.partitions(Parts), Enum.sort(PartitionSupervisor.count_children(Parts))})

IO.inspect(
  for {id, _, type, modules} <- Enum.sort(PartitionSupervisor.which_children(Parts)), do: {id, type, modules}
)

first = GenServer.whereis(at.(1))
Process.exit(first, :kill)
Process.sleep(50)
IO.inspect({GenServer.whereis(at.(1)) != first, Agent.get(at.(1), & &1)})

IO.inspect(
  {PartitionSupervisor.resize!(Parts, 2), Agent.get(at.(4), & &1),
   Enum.sort(PartitionSupervisor.count_children(Parts))}
)

IO.inspect({PartitionSupervisor.resize!(Parts, 3), Agent.get(at.(5), & &1)})
IO.puts(try(do: PartitionSupervisor.resize!(Parts, 5), rescue: (error -> Exception.message(error))))

{:ok, _} = PartitionSupervisor.start_link(child_spec: Task.Supervisor, name: Tasks, partitions: 2)
IO.inspect(Task.await(Task.Supervisor.async({:via, PartitionSupervisor, {Tasks, self()}}, fn -> :done end)))
{:ok, _} = PartitionSupervisor.start_link(child_spec: DynamicSupervisor, name: Dynamic, partitions: 2)
{:ok, _} = DynamicSupervisor.start_child({:via, PartitionSupervisor, {Dynamic, 1}}, {Agent, fn -> 1 end})

for options <- [[], [name: X], [name: X, child_spec: Agent, partitions: 0]],
    do: IO.puts(try(do: PartitionSupervisor.start_link(options), rescue: (error -> Exception.message(error))))

defmodule Plain do
  def init(children), do: {:ok, {%{strategy: :one_for_all}, children}}
end

spec = %{id: :a, start: {Agent, :start_link, [Map, :new, []]}}
{:ok, plain} = :supervisor.start_link({:local, :plain}, Plain, [spec])
IO.inspect(:supervisor.count_children(:plain))
{:ok, found} = :supervisor.get_childspec(plain, :a)
IO.inspect({Enum.sort(found), :supervisor.get_childspec(plain, :b)})

IO.inspect(
  {:supervisor.get_callback_module(plain), :supervisor.get_callback_module(top),
   :proc_lib.initial_call(plain)}
)

for specs <- [[spec], [spec, spec], [%{id: 1}], [Map.put(spec, :restart, :often)], [:what], :what],
    do: IO.inspect(:supervisor.check_childspecs(specs))

IO.inspect(apply(Supervisor.Spec, :worker, [Agent, [1], [restart: :transient]]))
IO.inspect(apply(Supervisor.Spec, :supervisor, [Agent, []]))
