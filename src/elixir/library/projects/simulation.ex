# What invariants call is native. They run outside any process, so they cannot change the run.
defmodule MABEAM.Simulation do
  defmacro __using__(options) do
    quote do
      import MABEAM.Simulation
      def __simulation__, do: unquote(options)
    end
  end

  def states(name) when is_atom(name), do: Map.new(:elixir_application.read(:states, name))
  def tables(name) when is_atom(name), do: Map.new(:elixir_application.read(:tables, name))

  def servers(module) when is_atom(module),
    do: for({_node, servers} <- :elixir_application.read(:servers, module), server <- servers, do: server)

  def up_nodes, do: for({node, _} <- :elixir_application.read(:nodes, nil), do: node)
  def now_ms, do: :elixir_application.read(:now, nil)
  def healthy_for?(ms) when is_integer(ms), do: :elixir_application.read(:healthy, ms)
end

# Runs a project on a node of a scenario: `plan/3` at compile time, and `boot/3` as the node's first process.
defmodule :elixir_application do
  @restart_ms 100
  @check_ms 250

  def plan(modules, apps, script?) do
    simulation = simulation_in(modules)
    own = if exports?(simulation, :children, 0), do: [{:simulation, {Application.Root, simulation}}], else: []
    callbacks = for module <- modules, behaviour?(module, Application), do: {app_of(module), {module, []}}
    given? = script? or own != [] or Enum.any?(apps, &elem(&1, 1))
    callbacks = if given? or apps != [], do: [], else: callbacks
    guessed = if given? or callbacks != [], do: [], else: roots(modules)
    made = callbacks ++ own ++ if(guessed == [], do: [], else: [{:simulation, {Application.Root, guessed}}])
    workload = if exports?(simulation, :workload, 0), do: simulation
    options = if simulation, do: Keyword.validate!(simulation.__simulation__(), [:nodes, :env]), else: []
    apps = for({app, _} <- apps, do: app) ++ Keyword.keys(made)
    serves? = exports?(simulation, :request, 0) and exports?(simulation, :platform_feature, 0)
    plan = if given? or made != [] or workload != nil or serves?, do: {apps, made, workload, script?}
    {plan, simulation, options[:nodes], guessed, variables_of(options[:env])}
  end

  defp simulation_in(modules) do
    case Enum.filter(modules, &exports?(&1, :__simulation__, 0)) do
      [_, _ | _] = several -> raise "only one module may have use MABEAM.Simulation, got: #{inspect(several)}"
      found -> List.first(found)
    end
  end

  defp exports?(module, name, arity), do: module != nil and function_exported?(module, name, arity)

  defp behaviour?(module, behaviour),
    do: behaviour in List.flatten(Keyword.get_values(module.__info__(:attributes), :behaviour))

  def app_of(module), do: module |> Module.split() |> hd() |> Macro.underscore() |> String.to_atom()

  # The supervisors that no other one starts, or without any, all servers.
  defp roots(modules) do
    startable? = &(exports?(&1, :start_link, 1) or exports?(&1, :start_link, 0))
    all = Enum.filter(modules, &(startable?.(&1) and exports?(&1, :child_spec, 1)))

    case Enum.filter(all, &behaviour?(&1, Supervisor)) do
      [] -> all
      supervisors -> supervisors -- Enum.flat_map(supervisors, &children_of/1)
    end
  end

  defp children_of(supervisor) do
    {:ok, {_flags, children}} = supervisor.init([])
    for %{start: {module, _, _}} <- children, module != supervisor, do: module
  catch
    _, _ -> []
  end

  # A node of its own stops when this returns, as it does when a release loses a permanent application.
  # A node of the platform goes on without the application, and so does this process, whose workload then fails.
  def boot(main, {_apps, _made, simulation, script?} = plan, variables) do
    if variables, do: System.put_env(variables)
    Process.set_label("init")
    Process.flag(:trap_exit, true)
    :elixir_process.put_setting(:init, self())
    {:ok, rex} = :elixir_node.start_link()
    GenServer.start_link(:application_controller, {}, name: :application_controller)
    init = self()
    unless :elixir_net.distributed?(), do: spawn(fn -> outlive(init) end)
    # A script may never end, and invariants wait for the start.
    if script?, do: :elixir_process.put_setting(:started, true)
    {_pid, ref} = spawn_monitor(fn -> start_up(init, main, plan) end)
    if :elixir_net.distributed?() and invariants?(simulation), do: Process.send_after(self(), :check_invariants, @check_ms)
    watch(%{ref => :start}, rex, simulation)
  end

  defp outlive(init) do
    Process.set_label("init")
    ref = Process.monitor(init)

    receive do
      {:DOWN, ^ref, _, _, :normal} -> note_exit(nil, "the node was halted")
      {:DOWN, ^ref, _, _, reason} -> note_exit(nil, Exception.format_exit(reason))
    end
  end

  defp watch(watched, rex, simulation) do
    receive do
      {:DOWN, ref, _, _, reason} when is_map_key(watched, ref) ->
        with :ok <- ended(watched[ref], reason), do: watch(Map.delete(watched, ref), rex, simulation)

      {:started, masters} ->
        :elixir_process.put_setting(:started, true)
        if simulation, do: send(self(), :work)
        watch(Enum.into(masters, watched, fn {app, pid} -> {Process.monitor(pid), {app}} end), rex, simulation)

      :work ->
        {_pid, ref} = spawn_monitor(fn -> work(simulation) end)
        watch(Map.put(watched, ref, :workload), rex, simulation)

      {verb, fault, input} when verb in [:fault, :cure, :fault_failed] ->
        :elixir_faults.handle(verb, fault, input)
        watch(watched, rex, simulation)

      {:halt, status} ->
        if status != 0, do: stop_node(logged("the node was halted with status #{status}"))

      {:EXIT, ^rex, _} ->
        watch(watched, elem(:elixir_node.start_link(), 1), simulation)

      # Checkers look only after an event, so an idle cluster would never fail an invariant about time.
      :check_invariants ->
        Process.send_after(self(), :check_invariants, @check_ms)
        watch(watched, rex, simulation)

      _other ->
        watch(watched, rex, simulation)
    end
  end

  defp invariants?(nil), do: false

  defp invariants?(simulation),
    do: Enum.any?(simulation.__info__(:functions), fn {name, _} -> String.starts_with?("#{name}", "invariant_") end)

  # Returns `:ok` if the node goes on.
  defp ended(what, :normal) when is_atom(what), do: :ok
  defp ended(:start, {:failed, text}), do: stop_application(nil, text, text)
  defp ended(:start, {:crashed, text}), do: stop_node(logged(text))
  defp ended(:start, :shutdown), do: :ok
  defp ended(:start, reason), do: stop_node(logged("the starting process exited: " <> Exception.format_exit(reason)))

  # A call that a fault interrupts ends the workload.
  defp ended(:workload, _reason) do
    Process.send_after(self(), :work, @restart_ms)
    :ok
  end

  defp ended({app}, reason) do
    if reason == :shutdown and :elixir_process.setting(:exited, nil) != app do
      :ok
    else
      text = Exception.format_exit(reason)
      stop_application(app, text, "application #{app} exited: " <> text)
    end
  end

  defp stop_application(app, reason, text) do
    note_exit(app, reason)
    stop_node(text)
  end

  defp stop_node(text) when :elixir_net.distributed?() do
    fail(text)
    :elixir_net.note_stopping()
    # The checkers look between two events.
    Process.sleep(1)
    nil
  end

  defp stop_node(text) do
    note_exit(nil, text)
    if :elixir_process.setting(:failure, nil) == nil, do: fail(text)
    :ok
  end

  # Only the first exit counts, because it takes the node's other applications with it.
  defp note_exit(app, reason) do
    unless down?() do
      :elixir_process.put_setting(:down, true)
      top = :elixir_process.setting({Application, :top, app}, nil)
      :elixir_application.record_exit(if(app != :simulation, do: app), hd(String.split(reason, "\n")), top)
      unless :elixir_net.distributed?(), do: Enum.each(:elixir_application.program_processes(), &Process.exit(&1, :kill))
    end
  end

  defp down?, do: :elixir_process.setting(:down, false)

  defp start_up(init, main, {apps, made, _simulation, script?}) do
    Process.set_label(if script?, do: "script", else: "start")
    main.()
    for {app, callback} <- made, do: :application.load({:application, app, [mod: callback]})

    with {:error, {app, reason}} <- Application.ensure_all_started(apps),
         do: exit({:failed, "could not start application #{app}: " <> format_start(reason)})

    masters = if apps == [], do: {}, else: GenServer.call(:application_controller, :which_applications)
    send(init, {:started, Tuple.to_list(masters)})
    # A supervisor that the script has started would end with it.
    if script?, do: Process.sleep(:infinity)
  catch
    kind, reason when kind != :exit -> exit({:crashed, Exception.format(kind, reason, __STACKTRACE__)})
  end

  def format_start({:bad_return, {_call, {:EXIT, reason}}}), do: Exception.format_exit(reason)

  def format_start({:bad_return, {{module, _, _}, other}}),
    do: "#{inspect(module)}.start/2 returned a bad value: #{inspect(other)}"

  def format_start({reason, {_module, :start, _arguments}}), do: Exception.format_exit(reason)
  def format_start(reason), do: inspect(reason)

  defp work(simulation) do
    Process.set_label("workload")
    Process.whereis(:workload) || Process.register(self(), :workload)
    simulation.workload()
  catch
    :exit, reason ->
      if reason != :normal, do: logged("the workload exited: " <> Exception.format_exit(reason))
      exit(reason)

    kind, reason ->
      fail(logged("the workload crashed: " <> Exception.format(kind, reason, __STACKTRACE__)))
      exit({reason, __STACKTRACE__})
  end

  # One request of the outside clients. Only a node's first exception is logged, because a fault may cause thousands.
  def serve(simulation, gateway, id) do
    Process.set_label("request")
    if down?(), do: exit(:application_exited)
    result = simulation.request()
    send(gateway, {:returned, id, if(error?(result), do: outline(result, 2))})
  catch
    kind, reason ->
      if kind != :exit and :elixir_process.setting(:request_failure, nil) == nil do
        text = :elixir_process.format_failure(kind, reason, __STACKTRACE__)
        :elixir_process.put_setting(:request_failure, text)
        logged("request/0 failed: " <> text)
      end

      send(gateway, {:returned, id, failure_text(kind, reason, __STACKTRACE__)})
  end

  defp error?(result) when is_tuple(result) and tuple_size(result) > 0, do: elem(result, 0) == :error
  defp error?(result), do: result == :error

  defp failure_text(:error, reason, stack), do: inspect(Exception.normalize(:error, reason, stack).__struct__)
  defp failure_text(:exit, {reason, {module, _, _}}, _) when is_atom(module), do: "exit " <> outline(reason, 1)
  defp failure_text(kind, reason, _), do: "#{kind} " <> outline(reason, 1)

  # Leaves out ids, pids and payloads, so that failures of one kind have the same text.
  defp outline(term, depth) when is_tuple(term) and depth > 0,
    do: "{" <> Enum.map_join(Tuple.to_list(term), ", ", &outline(&1, depth - 1)) <> "}"

  defp outline(term, _) when is_atom(term) or term in 100..599, do: inspect(term)
  defp outline(term, _) when is_binary(term), do: inspect(term, printable_limit: 40, limit: 4)
  defp outline(%module{}, _), do: "%#{inspect(module)}{}"
  defp outline(_, _), do: "_"

  # The invariant `application_runs` reads the setting.
  defp fail(text), do: :elixir_process.put_setting(:failure, text |> String.trim_trailing() |> plainly())

  # The exception names only the first missing child.
  defp plainly(text) do
    missing = :elixir_process.setting(:missing_children, [])

    if missing != [] and text =~ "The module #{inspect(hd(missing))} was given as a child",
      do: "the code of these children is missing: " <> Enum.map_join(missing, ", ", &inspect/1),
      else: text
  end

  defp logged(text) do
    Logger.__report__(String.trim_trailing(text))
    text
  end

  # `{:ok, memory}`, `{:error, text}`, or `{:error, text, {kind, reason, stacktrace}}` if it raises. `memory` is `{}` for an invariant that takes none.
  def check(simulation, name, memory) do
    case apply(simulation, name, Tuple.to_list(memory)) do
      {:ok, next} when memory != {} -> {:ok, {next}}
      holds when holds in [:ok, true, nil] -> {:ok, memory}
      false -> {:error, "#{name} returned false"}
      {:error, text} when is_binary(text) -> {:error, text}
      {:error, reason} -> {:error, inspect(reason)}
      other -> {:error, "#{name} must return :ok or {:error, message}, got: #{inspect(other)}"}
    end
  catch
    kind, reason -> {:error, "#{name} failed: " <> :elixir_process.format_failure(kind, reason, __STACKTRACE__), {kind, reason, __STACKTRACE__}}
  end

  defp variables_of(nil), do: nil

  defp variables_of(variables) do
    pair? = &match?({name, value} when (is_binary(name) or is_atom(name)) and is_binary(value), &1)

    if (is_map(variables) or is_list(variables)) and Enum.all?(variables, pair?),
      do: variables,
      else: raise(ArgumentError, ~s(:env must give each variable a string, as in %{"PORT" => "4000"}, got: ) <> inspect(variables))
  end
end

# Calls `fault_NAME/0` and `cure_NAME/0` for the node's first process. The setting `:faults` lists `{name, input, state, pids}`.
defmodule :elixir_faults do
  # A function that has not returned by then counts as done. A refusal waits longer, so that a success on any node comes first.
  @done_ms 20
  @refusal_ms 50
  @retry_max_ms 100

  def handle(:fault, {simulation, name, state}, input) do
    unless match?({_, ^input, _, _}, List.keyfind(faults(), name, 0)) do
      if state == :lasting, do: stop(name)
      init = self()
      first = fn -> begin(simulation, name, input, init) end
      run = if state == :lasting, do: fn -> keep(simulation, name, first) end, else: first
      put({name, input, state, [spawn(run)]})
    end
  end

  def handle(:fault_failed, name, input) do
    with {_, ^input, _, _} = row <- List.keyfind(faults(), name, 0), do: put(put_elem(row, 2, :failed))
  end

  def handle(:cure, {simulation, name}, _input) do
    with {_, _, :lasting, _} <- stop(name), do: spawn(fn -> call(simulation, "cure", name) end)
    :elixir_process.put_setting(:faults, List.keydelete(faults(), name, 0))
  end

  defp faults, do: :elixir_process.setting(:faults, [])
  defp put(row), do: :elixir_process.put_setting(:faults, List.keystore(faults(), elem(row, 0), 0, row))

  defp stop(name) do
    with {_, _, _, pids} = row <- List.keyfind(faults(), name, 0), :ok <- Enum.each(pids, &shut_down/1), do: row
  end

  # A shutdown is not told as a crash. The kill reaches only a function that traps exits.
  defp shut_down(pid), do: Enum.each([:shutdown, :kill], &Process.exit(pid, &1))

  # Calls the function, and calls it again whenever a process that held its effect has been replaced.
  defp keep(simulation, name, first) do
    Process.set_label("fault_#{name} monitor")
    with {:ok, watch} <- attempt(name, first, %{}), do: follow(simulation, name, watch)
  end

  defp follow(simulation, name, {runner, holders}) do
    receive do
      {:DOWN, _, _, ^runner, _} ->
        follow(simulation, name, {nil, add_holders(holders)})

      {:DOWN, _, _, pid, reason} when is_map_key(holders, pid) ->
        {registered, others} = Map.pop(holders, pid)

        if registered == nil and reason == :normal do
          follow(simulation, name, {runner, others})
        else
          if runner, do: shut_down(runner)
          follow(simulation, name, repeat(simulation, name, registered, others, 1))
        end

      _other ->
        follow(simulation, name, {runner, holders})
    end
  end

  # The function may fail until the successor has started, which is no mistake of the user's.
  defp repeat(simulation, name, registered, holders, wait_ms) do
    Process.sleep(wait_ms)
    # Holders that have ended together need only one call.
    living = Map.filter(holders, fn {pid, _} -> Process.alive?(pid) end)

    with true <- registered == nil or Process.whereis(registered) != nil,
         {:ok, watch} <- attempt(name, fn -> call_quietly(simulation, name) end, living) do
      watch
    else
      _ -> repeat(simulation, name, registered, holders, min(2 * wait_ms, @retry_max_ms))
    end
  end

  defp call_quietly(simulation, name) do
    Process.set_label("fault_#{name}")
    apply(simulation, :"fault_#{name}", [])
    :ok
  catch
    _, _ -> :failed
  end

  defp attempt(name, fun, holders) do
    keeper = self()
    runner = :elixir_application.spawn_traced(fn -> if fun.() == :failed, do: send(keeper, {:failed, self()}) end)
    ref = Process.monitor(runner)
    {_, input, _, _} = List.keyfind(faults(), name, 0)
    put({name, input, :lasting, [keeper, runner]})

    receive do
      {:failed, ^runner} ->
        Process.demonitor(ref, [:flush])
        :failed

      {:DOWN, ^ref, _, _, _} ->
        {:ok, {nil, add_holders(holders)}}
    after
      @done_ms -> {:ok, {runner, add_holders(holders)}}
    end
  end

  # A process holds the fault if the function has changed it. Only named processes and those of OTP's behaviours are ever restarted.
  defp add_holders(holders) do
    # A cast may still be on its way.
    Process.sleep(1)

    for pid <- :elixir_application.changed_processes(),
        not is_map_key(holders, pid),
        [{_, name}, {_, dictionary}] <- [Process.info(pid, [:registered_name, :dictionary])],
        name != [] or List.keymember?(dictionary, :"$ancestors", 0),
        into: holders do
      Process.monitor(pid)
      {pid, if(name != [], do: name)}
    end
  end

  defp begin(simulation, name, input, init) do
    timer = spawn(fn -> report_after(@done_ms, input, nil) end)
    problem = call(simulation, "fault", name)
    Process.exit(timer, :shutdown)
    if problem, do: send(init, {:fault_failed, name, input})
    if problem, do: spawn(fn -> report_after(@refusal_ms, input, problem) end), else: :elixir_application.report(input, nil)
    if problem, do: :failed
  end

  defp report_after(ms, input, refusal) do
    Process.sleep(ms)
    :elixir_application.report(input, refusal)
  end

  # Returns why the function has failed, or nil.
  defp call(simulation, verb, name) do
    Process.set_label("#{verb}_#{name}")
    apply(simulation, :"#{verb}_#{name}", [])
    nil
  catch
    :exit, :normal ->
      nil

    kind, reason ->
      text = "#{verb}_#{name}/0 failed: " <> :elixir_process.format_failure(kind, reason, __STACKTRACE__)
      Logger.__report__(text)
      :elixir_process.put_setting(:fault_failure, {name, text})
      text
  end
end

# The application callback for children that have no application of their own.
defmodule Application.Root do
  def start(_type, simulation) when is_atom(simulation), do: supervise(simulation.children())
  def start(_type, modules), do: supervise(Enum.map(modules, &guessed_child/1))

  # On a node of the platform, the name is that of the platform's own tree.
  defp supervise(children) do
    name = if Process.whereis(:root), do: :application_root, else: :root
    Supervisor.start_link(children, strategy: :one_for_one, name: name)
  end

  defp guessed_child(module) do
    if function_exported?(module, :start_link, 1),
      do: module,
      else: Supervisor.child_spec(module, start: {module, :start_link, []})
  end
end
