# Dumps a tree of library supervisors and look-alikes while tracing every message that its processes receive.
[dump_script, path] = System.argv()
Code.require_file(dump_script)
before = Process.list()

# It crashes on any call, and its state resembles a supervisor's.
defmodule Settings do
  use GenServer
  def start_link(initial_call), do: GenServer.start_link(__MODULE__, initial_call)

  def init(initial_call) do
    Process.flag(:trap_exit, true)
    if initial_call, do: Process.put(:"$initial_call", initial_call)
    {:ok, {:state, :secret, :one_for_one, {[], %{}}, :secret, 1, 2}}
  end
end

# A library's supervisor process, as GenStage's ConsumerSupervisor: it names the user's module as its initial call.
defmodule Library do
  use GenServer
  def start_link(state), do: GenServer.start_link(__MODULE__, state)

  def init(state) do
    Process.flag(:trap_exit, true)
    Process.put(:"$initial_call", {:supervisor, Simple, 1})
    {:ok, state}
  end
end

defmodule Simple do
  def init(_) do
    {:ok, {%{strategy: :simple_one_for_one}, [%{id: :template, start: {Settings, :start_link, [nil]}}]}}
  end
end

defmodule Bridge do
  def init(_), do: {:ok, spawn_link(fn -> Process.sleep(:infinity) end), nil}
end

worker = &%{id: &1, start: {Settings, :start_link, [nil]}}
declared = &%{id: &1, start: &2, type: :supervisor}
ids = Enum.map([:缓存, "Größe", "line\n\"break", {:job, 1}], worker)
delayed = {:child, self(), :a, :secret, {:permanent, 5}, false, 5000, :worker, []}

{:ok, root} =
  Supervisor.start_link(
    [
      declared.(:pool, {DynamicSupervisor, :start_link, [[name: Pool]]}),
      {Task.Supervisor, name: Tasks},
      {PartitionSupervisor, child_spec: DynamicSupervisor, name: Partitions, partitions: 2},
      {Registry, keys: :unique, name: Names},
      declared.(:simple, {:supervisor, :start_link, [{:local, Simple}, Simple, []]}),
      declared.(:ids, {Supervisor, :start_link, [ids, [strategy: :rest_for_one, max_restarts: 10 ** 9, max_seconds: 7]]}),
      declared.(:declared, {Settings, :start_link, [nil]}),
      declared.(:pretender, {Settings, :start_link, [{:supervisor, Settings, 1}]}),
      declared.(:rabbit, {Settings, :start_link, [{:supervisor2, :init, 1}]}),
      declared.(:consumers, {Library, :start_link, [%{children: %{}, key: :secret}]}),
      declared.(:look_alike, {Library, :start_link, [{:state, :secret, :one_for_one, {[:a], %{a: delayed}}, nil, 1, 2}]}),
      declared.(:bridge, {:supervisor_bridge, :start_link, [Bridge, []]}),
      %{id: :finished, start: {Function, :identity, [:ignore]}, restart: :transient}
    ] ++ Enum.map([:remote, :dead, :restarting], worker),
    strategy: :one_for_one,
    name: Root
  )

for _ <- 1..25, do: {:ok, _} = DynamicSupervisor.start_child(Pool, worker.(:any))
for _ <- 1..2, do: {:ok, _} = :supervisor.start_child(Simple, [])
{:ok, _} = Task.Supervisor.start_child(Tasks, fn -> Process.sleep(:infinity) end)
{:ok, _} = GenServer.start(Settings, nil, name: Settings)

children = Map.new(Supervisor.which_children(root), fn {id, pid, _, _} -> {id, pid} end)
partitions = for {_, pid, _, _} <- PartitionSupervisor.which_children(Partitions), do: pid
named = [:pool, Tasks, Partitions, Names, :simple, :ids, :consumers, :look_alike]
supervisors = [root | partitions] ++ Enum.map(named, &Map.fetch!(children, &1))

# A dead or restarting child lasts only a moment, and a remote one needs a second node, so they are written into the state.
{dead, monitor} = spawn_monitor(fn -> :ok end)
receive do: ({:DOWN, ^monitor, _, _, _} -> :ok)
remote = :erlang.binary_to_term(<<131, 88, 119, 13, "other@nowhere", 1::32, 0::32, 1::32>>)

:sys.replace_state(root, fn state ->
  {order, specs} = elem(state, 3)
  pids = %{remote: remote, dead: dead, restarting: {:restarting, dead}}
  put_elem(state, 3, {order, Map.merge(specs, pids, fn _, spec, pid -> put_elem(spec, 1, pid) end)})
end)

Process.sleep(100)
application = Process.list() -- before
for pid <- application, do: :erlang.trace(pid, true, [:receive])

for wrong <- [Settings, Missing, {Root, :other@nowhere}] do
  try do
    DumpTree.write(wrong, path)
  rescue
    error in ArgumentError -> IO.puts("refused: #{error.message}")
  end
end

DumpTree.write(Root, path)

Process.sleep(100)
delivered = :erlang.trace_delivered(:all)
receive do: ({:trace_delivered, :all, ^delivered} -> :ok)
{:messages, messages} = Process.info(self(), :messages)
received = for {:trace, pid, :receive, message} <- messages, message != :timeout, do: {pid, message}
{to_supervisors, to_others} = Enum.split_with(received, &(elem(&1, 0) in supervisors))
kinds = Enum.uniq(for {_, message} <- to_supervisors, do: with({:system, _, request} <- message, do: request))

IO.puts("messages to processes that are no supervisors: #{inspect(to_others)}")
IO.puts("messages to supervisors: #{inspect(kinds)}")
IO.puts("most messages to one supervisor: #{to_supervisors |> Enum.frequencies_by(&elem(&1, 0)) |> Map.values() |> Enum.max()}")
IO.puts("exited: #{inspect(Enum.reject(application, &Process.alive?/1))}")
System.halt()
