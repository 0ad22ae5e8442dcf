# A supervisor's `:sys.get_state` has the simulator's form. Supervisors log nothing, where Elixir's report an unexpected
# message and a stop with an abnormal reason. A start error that quotes a wrong specification can have tuples in place of its lists.
# @difference OTP

defmodule Supervisor do
  @callback init(term) :: term

  defmacro __using__(options) do
    quote bind_quoted: [options: options] do
      import Supervisor.Spec
      @behaviour Supervisor

      def child_spec(argument) do
        default = %{id: __MODULE__, start: {__MODULE__, :start_link, [argument]}, type: :supervisor}
        Supervisor.child_spec(default, unquote(Macro.escape(options)))
      end

      defoverridable child_spec: 1
    end
  end

  def start_link(children, options) when is_list(children) do
    {flags, options} = Keyword.split(options, [:strategy, :max_restarts, :max_seconds, :auto_shutdown])
    start_link(Supervisor.Default, init(children, flags), options)
  end

  def start_link(module, argument), do: start_link(module, argument, [])

  def start_link(module, argument, options) when is_atom(module) and is_list(options) do
    plan = fn ->
      :elixir_server.check_module(module, argument)
      {:ok, :supervisor, {module, argument}}
    end

    with {:error, reason} <- :elixir_server.start(true, module, Keyword.take(options, [:name]), plan),
         do: {:error, from_engine(reason)}
  end

  def init(children, options) when is_list(children) and is_list(options) do
    flags = %{
      strategy: options[:strategy] || raise(ArgumentError, "expected :strategy option to be given"),
      intensity: Keyword.get(options, :max_restarts, 3),
      period: Keyword.get(options, :max_seconds, 5),
      auto_shutdown: Keyword.get(options, :auto_shutdown, :never)
    }

    :elixir_supervisor.note_missing(children)
    {:ok, {flags, Enum.map(children, &:elixir_supervisor.expand/1)}}
  end

  def child_spec({_, _, _, _, _, _} = tuple, _overrides) do
    raise ArgumentError,
          "old tuple-based child specification #{inspect(tuple)} is not supported in Supervisor.child_spec/2"
  end

  def child_spec(child, overrides) do
    spec = :elixir_supervisor.expand(child)

    for {key, _} <- overrides,
        key not in :elixir_supervisor.spec_keys(),
        do: raise(ArgumentError, "unknown key #{inspect(key)} in child specification override")

    Map.merge(spec, Map.new(overrides))
  end

  def start_child(supervisor, args) when is_list(args),
    do: :elixir_supervisor.call(supervisor, {:start_child, List.to_tuple(args)}, {:start_child, args})

  def start_child(supervisor, child) do
    spec = :elixir_supervisor.expand(child)

    with {:ok, converted} <- :elixir_supervisor.to_engine(spec),
         {:error, reason} <-
           :elixir_supervisor.call(supervisor, {:start_child, converted}, {:start_child, spec}),
         do: {:error, from_engine(reason)}
  end

  defp from_engine({{:already_started, _} = reason, {:child, _, _, _, _, _, _, _, _}}), do: reason

  defp from_engine(
         {reason, {:child, _, id, {module, name, args}, restart, significant, shutdown, type, modules}}
       ) do
    start = {module, name, Tuple.to_list(args)}

    {reason,
     {:child, :undefined, id, start, restart, significant, shutdown, type, :elixir_supervisor.listed(modules)}}
  end

  defp from_engine({:bad_combination, {first, second}}), do: {:bad_combination, [first, second]}
  defp from_engine({:start_spec, reason}), do: {:start_spec, from_engine(reason)}
  defp from_engine(reason), do: reason

  def terminate_child(supervisor, id), do: :elixir_supervisor.call(supervisor, {:terminate_child, id})
  def delete_child(supervisor, id), do: :elixir_supervisor.call(supervisor, {:delete_child, id})
  def restart_child(supervisor, id), do: :elixir_supervisor.call(supervisor, {:restart_child, id})
  def count_children(supervisor), do: Map.new(:elixir_supervisor.call(supervisor, :count_children))

  # A library's own supervisor answers with a list, and the engine's with a tuple.
  def which_children(supervisor) do
    with rows when is_tuple(rows) <- GenServer.call(supervisor, :which_children, :infinity) do
      for row <- Tuple.to_list(rows) do
        {id, pid, type, modules} = :elixir_otp.with_undefined(row)
        {id, pid, type, :elixir_supervisor.listed(callback_modules(supervisor, id, modules))}
      end
    end
  end

  # A TypeScript child is started through its behaviour, with its own module as the first argument.
  defp callback_modules(supervisor, id, {behaviour} = modules)
       when behaviour in [:gen_server, :supervisor] and id != :undefined do
    case GenServer.call(supervisor, {:get_childspec, id}, :infinity) do
      {:ok, %{start: {^behaviour, _, args}}} when is_atom(elem(args, 0)) -> {elem(args, 0)}
      _ -> modules
    end
  end

  defp callback_modules(_supervisor, _id, modules), do: modules

  def stop(supervisor, reason \\ :normal, timeout \\ :infinity),
    do: GenServer.stop(supervisor, reason, timeout)
end

defmodule Supervisor.Default do
  def init(result), do: result
end

defmodule DynamicSupervisor do
  @callback init(term) :: term

  defmacro __using__(options) do
    quote bind_quoted: [options: options] do
      @behaviour DynamicSupervisor

      def child_spec(argument) do
        default = %{id: __MODULE__, start: {__MODULE__, :start_link, [argument]}, type: :supervisor}
        Supervisor.child_spec(default, unquote(Macro.escape(options)))
      end

      defoverridable child_spec: 1
    end
  end

  def child_spec(options) when is_list(options), do: :elixir_supervisor.named_spec(DynamicSupervisor, options)

  def start_link(options) when is_list(options),
    do: :elixir_supervisor.start_dynamic(:dynamic_supervisor, DynamicSupervisor, options, options)

  def start_link(module, argument, options \\ []),
    do: :elixir_supervisor.start_dynamic(:dynamic_supervisor, module, argument, options)

  def init(options) when is_list(options) do
    {:ok,
     %{
       strategy: Keyword.get(options, :strategy, :one_for_one),
       intensity: Keyword.get(options, :max_restarts, 3),
       period: Keyword.get(options, :max_seconds, 5),
       max_children: Keyword.get(options, :max_children, :infinity),
       extra_arguments: Keyword.get(options, :extra_arguments, [])
     }}
  end

  def start_child(supervisor, child) do
    with {:ok, spec} <- complete(:elixir_supervisor.expand(child)),
         {:ok, converted} <- :elixir_supervisor.to_engine(spec),
         {:ok, checked} <- :elixir_otp.check_child(converted) do
      shown = {spec.start, spec.restart, spec.shutdown, spec.type, spec.modules}
      :elixir_supervisor.call(supervisor, {:start_child, checked}, {:start_child, shown})
    end
  end

  defp complete({id, start, restart, shutdown, type, modules}),
    do: complete(%{id: id, start: start, restart: restart, shutdown: shutdown, type: type, modules: modules})

  defp complete(%{significant: significant}) when significant != false,
    do: {:error, {:invalid_significant, significant}}

  defp complete(%{id: _, start: {module, _, _}} = spec) do
    type = Map.get(spec, :type, :worker)

    shutdown =
      case type do
        :worker -> 5000
        :supervisor -> :infinity
      end

    {:ok, Map.merge(%{restart: :permanent, shutdown: shutdown, type: type, modules: [module]}, spec)}
  end

  defp complete(other), do: {:error, {:invalid_child_spec, other}}

  def terminate_child(supervisor, pid) when is_pid(pid), do: Supervisor.terminate_child(supervisor, pid)
  def which_children(supervisor), do: Supervisor.which_children(supervisor)
  def count_children(supervisor), do: Supervisor.count_children(supervisor)

  def stop(supervisor, reason \\ :normal, timeout \\ :infinity),
    do: GenServer.stop(supervisor, reason, timeout)
end

# Converts between Elixir and the engine's supervisors, whose lists are tuples and whose keys are in camel case.
defmodule :elixir_supervisor do
  def init(module, argument) do
    with {:ok, {flags, children}} when is_list(children) <- module.init(argument) do
      specs =
        for child <- children do
          case to_engine(child) do
            {:ok, spec} -> spec
            {:error, reason} -> exit({:start_spec, reason})
          end
        end

      {:ok, {flags_to_engine(flags), List.to_tuple(specs)}}
    end
  end

  defp flags_to_engine({strategy, intensity, period}),
    do: %{strategy: strategy, intensity: intensity, period: period}

  defp flags_to_engine(%{} = flags),
    do: flags |> Map.take([:strategy, :intensity, :period]) |> Map.put(:autoShutdown, flags[:auto_shutdown])

  defp flags_to_engine(other), do: exit({:supervisor_data, {:invalid_type, other}})

  def to_engine({id, start, restart, shutdown, type, modules}),
    do: to_engine(%{id: id, start: start, restart: restart, shutdown: shutdown, type: type, modules: modules})

  # The engine would take `nil` for the default.
  def to_engine(%{restart: nil}), do: {:error, {:invalid_restart_type, nil}}
  def to_engine(%{type: nil}), do: {:error, {:invalid_child_type, nil}}
  def to_engine(%{shutdown: nil}), do: {:error, {:invalid_shutdown, nil}}

  # The engine has modules of these names too, whose start functions take other arguments.
  def to_engine(%{start: {module, name, args}} = spec)
      when module in [:gen_server, :gen_statem, :supervisor] and length(args) > 2,
      do: to_engine(Map.put_new(%{spec | start: {Kernel, :apply, [module, name, args]}}, :modules, [module]))

  def to_engine(%{id: _, start: {module, name, args}} = spec) when is_list(args) do
    spec = Map.take(spec, spec_keys())
    spec = %{spec | start: {module, name, List.to_tuple(args)}}
    {:ok, if(is_list(spec[:modules]), do: %{spec | modules: List.to_tuple(spec.modules)}, else: spec)}
  end

  def to_engine(%{id: _, start: start}), do: {:error, {:invalid_mfa, start}}
  def to_engine(%{id: _}), do: {:error, :missing_start}
  def to_engine(%{}), do: {:error, :missing_id}
  def to_engine(other), do: {:error, {:invalid_child_spec, other}}

  def spec_keys, do: [:id, :start, :restart, :shutdown, :type, :modules, :significant]

  def listed(modules), do: if(is_tuple(modules), do: Tuple.to_list(modules), else: modules)

  # `shown` is the request as an exit reason names it.
  def call(supervisor, request, shown \\ nil) do
    reply = GenServer.call(supervisor, request, :infinity)
    if is_tuple(reply), do: :elixir_otp.with_undefined(reply), else: reply
  catch
    :exit, {reason, {GenServer, :call, _}} ->
      exit({reason, {GenServer, :call, [supervisor, shown || request, :infinity]}})
  end

  def named_spec(module, options) do
    id =
      case Keyword.get(options, :name, module) do
        {:global, name} -> name
        {:via, _module, name} -> name
        name -> name
      end

    %{id: id, start: {module, :start_link, [options]}, type: :supervisor}
  end

  # `behaviour` is the engine's module, and `module.init/1` returns the flags.
  def start_dynamic(behaviour, module, argument, options) do
    :elixir_server.start(true, module, options, fn ->
      Process.flag(:trap_exit, true)

      case module.init(argument) do
        {:ok, %{} = flags} -> {:ok, behaviour, dynamic_settings(module, flags)}
        :ignore -> :ignore
        other -> {:stop, {:bad_return, {module, :init, other}}}
      end
    end)
  end

  defp dynamic_settings(module, flags) do
    extra = Map.get(flags, :extra_arguments, [])

    settings = %{
      module: module,
      strategy: Map.get(flags, :strategy, :one_for_one),
      maxRestarts: Map.get(flags, :intensity, 1),
      maxSeconds: Map.get(flags, :period, 5),
      extraArguments:
        if(is_list(extra),
          do: List.to_tuple(extra),
          else: exit({:supervisor_data, {:invalid_extra_arguments, extra}})
        )
    }

    case Map.get(flags, :max_children, :infinity) do
      :infinity -> settings
      count -> Map.put(settings, :maxChildren, count)
    end
  end

  # The exception names only the first, and an application that fails to start reports them all.
  def note_missing(children) do
    missing =
      for child <- children,
          module = with({module, _argument} <- child, do: module),
          is_atom(module) and not :elixir.module?(module),
          uniq: true,
          do: module

    if missing != [], do: :elixir_process.put_setting(:missing_children, missing)
  end

  def expand(module) when is_atom(module), do: expand({module, []})

  def expand({module, argument}) when is_atom(module) do
    cond do
      function_exported?(module, :child_spec, 1) ->
        module.child_spec(argument)

      :elixir.module?(module) ->
        raise ArgumentError, without_child_spec(inspect(module))

      true ->
        raise ArgumentError,
              "The module #{inspect(module)} was given as a child to a supervisor but it does not exist"
    end
  end

  def expand(spec) when is_map(spec) or tuple_size(spec) == 6, do: spec

  def expand(other) do
    raise ArgumentError, """
    supervisors expect each child to be one of the following:

      * a module
      * a {module, arg} tuple
      * a child specification as a map with at least the :id and :start fields
      * or a tuple with 6 elements generated by Supervisor.Spec (deprecated)

    Got: #{inspect(other)}
    """
  end

  defp without_child_spec(module) do
    """
    The module #{module} was given as a child to a supervisor
    but it does not implement child_spec/1.

    If you own the given module, please define a child_spec/1 function
    that receives an argument and returns a child specification as a map.
    For example:

        def child_spec(opts) do
          %{
            id: __MODULE__,
            start: {__MODULE__, :start_link, [opts]},
            type: :worker,
            restart: :permanent,
            shutdown: 500
          }
        end

    Note that "use Agent", "use GenServer" and so on automatically define
    this function for you.

    However, if you don't own the given module and it doesn't implement
    child_spec/1, instead of passing the module name directly as a supervisor
    child, you will have to pass a child specification as a map:

        %{
          id: #{module},
          start: {#{module}, :start_link, [arg1, arg2]}
        }

    See the Supervisor documentation for more information
    """
  end
end
