# Writes the supervision tree of a running application as JSON for MABEAM Live. In IEx, or a release's remote console:
#
#     Code.require_file("dump_tree.exs")
#     DumpTree.write(MyApp.Supervisor, "tree.json")
#
# It only reads. Each supervisor gets one system message (:sys.get_state/2), which no callback sees, and no other
# process of the application gets any message. Start arguments and state are left out, since they can hold secrets.
# What could not be read is listed under "assumptions" in the file.
defmodule DumpTree do
  @timeout_ms 5_000
  # The simulator's limits.
  @dynamic_children_max 20
  @flag_max 1_000_000

  def write(supervisor, path) do
    id = label(supervisor)

    case describe(id, GenServer.whereis(supervisor)) do
      {:ok, fields, notes} ->
        File.write!(path, [encode(Map.merge(fields, %{id: id, assumptions: notes})), ?\n], [:raw])

      {_, reason} ->
        raise ArgumentError, "#{inspect(supervisor)} #{reason}"
    end
  end

  # :worker means that nothing suggests a supervisor, and :unknown that the children of one cannot be read.
  defp describe(id, pid) do
    with :ok <- check_supervisor(pid), {:ok, flags, children} <- read_supervisor(pid) do
      {flags, flag_notes} = limit_flags(id, flags)
      {children, count_notes} = limit_children(id, flags.strategy, children)
      {entries, notes} = children |> Enum.map(&entry(id, &1)) |> Enum.unzip()
      {:ok, Map.put(flags, :children, Enum.concat(entries)), Enum.concat([flag_notes, count_notes | notes])}
    end
  end

  # Process.info/2 is answered by the runtime, so the process sees nothing of this check.
  defp check_supervisor(pid) when is_pid(pid) and node(pid) == node() do
    with [dictionary: dictionary, trap_exit: traps?] <- Process.info(pid, [:dictionary, :trap_exit]) do
      case List.keyfind(dictionary, :"$initial_call", 0) do
        {_, {:supervisor, module, 1}} when is_atom(module) ->
          if traps? and supervisor_module?(module), do: :ok, else: {:unknown, "is a supervisor of an unknown kind"}

        {_, {kind, _, _}} when kind in [:supervisor_bridge, :supervisor2, :supervisor3] ->
          {:unknown, "is a #{kind}, whose children cannot be read"}

        _ ->
          {:worker, "is not an OTP or Elixir supervisor"}
      end
    else
      nil -> {:unknown, "had exited"}
    end
  end

  defp check_supervisor(nil), do: {:unknown, "is not running"}
  defp check_supervisor(:restarting), do: {:unknown, "was being restarted"}
  defp check_supervisor(_remote), do: {:unknown, "runs on another node"}

  # Any server can put a supervisor's initial call into its dictionary, and some libraries do.
  defp supervisor_module?(module) do
    function_exported?(module, :init, 1) and
      (module == DynamicSupervisor or not function_exported?(module, :handle_call, 3) or
         Enum.any?(behaviours(module), &(&1 in [:supervisor, Supervisor, DynamicSupervisor])))
  end

  defp behaviours(module),
    do: for({key, names} <- module.module_info(:attributes), key in [:behaviour, :behavior], name <- names, do: name)

  # Calls such as :supervisor.get_childspec/2 crash supervisors that do not know them, so all comes from the state.
  defp read_supervisor(pid) do
    read_state(:sys.get_state(pid, @timeout_ms))
  catch
    :exit, {:timeout, _} -> {:unknown, "did not answer within #{@timeout_ms} ms"}
    :exit, _ -> {:unknown, "had exited"}
    :error, _ -> {:unknown, "is a supervisor of an unknown kind"}
  end

  defp read_state(%DynamicSupervisor{} = state) do
    children =
      for {pid, spec} <- Enum.sort(state.children) do
        {pid, {_start, restart, shutdown, type, modules}} = if elem(spec, 0) == :restarting, do: spec, else: {pid, spec}
        child(pid, :undefined, restart, false, shutdown, type, modules)
      end

    {:ok, flags(:dynamic, state.max_restarts, state.max_seconds), children}
  end

  # The private records of OTP's supervisor module. Any other shape raises.
  defp read_state(record) do
    [:state, _name, strategy, {ids, specs}, dynamics, intensity, period | rest] = Tuple.to_list(record)
    children = for id <- Enum.reverse(ids), do: read_child(Map.fetch!(specs, id))

    if strategy == :simple_one_for_one do
      [template] = children
      started = for pid <- dynamic_pids(dynamics), do: %{template | pid: pid_of(pid), significant: false}
      {:ok, flags(:dynamic, intensity, period), started}
    else
      auto = Enum.find(Enum.drop(rest, -2), :never, &(&1 in [:any_significant, :all_significant]))
      {:ok, Map.put(flags(strategy, intensity, period), :autoShutdown, auto), children}
    end
  end

  defp read_child({:child, pid, id, _start, restart, significant, shutdown, type, modules}),
    do: child(pid, id, restart, significant, shutdown, type, modules)

  # Before OTP 24, no child was significant.
  defp read_child({:child, pid, id, _start, restart, shutdown, type, modules}),
    do: child(pid, id, restart, false, shutdown, type, modules)

  defp dynamic_pids(:undefined), do: []
  defp dynamic_pids({_kind, %{} = pids}), do: pids |> Map.keys() |> Enum.sort()
  defp dynamic_pids({:sets, pids}), do: pids |> :sets.to_list() |> Enum.sort()

  defp flags(strategy, intensity, period)
       when strategy in [:one_for_one, :one_for_all, :rest_for_one, :dynamic] and is_integer(intensity) and
              is_integer(period),
       do: %{strategy: strategy, intensity: intensity, period: period}

  defp child(pid, id, restart, significant, shutdown, type, modules)
       when restart in [:permanent, :transient, :temporary] and is_boolean(significant) and
              (is_integer(shutdown) or shutdown in [:brutal_kill, :infinity]) do
    id = label(if id == :undefined, do: List.first(List.wrap(modules)), else: id)
    %{pid: pid_of(pid), id: id, restart: restart, significant: significant, shutdown: shutdown, type: type}
  end

  defp pid_of({:restarting, _}), do: :restarting
  defp pid_of(pid), do: pid

  defp entry(parent, %{pid: :undefined, id: id}),
    do: {[], ["#{id}, a child of #{parent}, was not running and is left out."]}

  defp entry(_parent, %{pid: pid, id: id, type: type} = child) do
    fields = Map.drop(child, [:pid, :type])

    case describe(id, pid) do
      {:ok, own, notes} -> {[Map.merge(fields, own)], notes}
      {:worker, _} when type != :supervisor -> {[fields], []}
      {_, reason} -> {[fields], ["#{id} #{reason}; it is simulated as one process."]}
    end
  end

  defp limit_flags(id, flags) do
    over = for key <- [:intensity, :period], flags[key] > @flag_max, do: key
    notes = for key <- over, do: "#{id} has the #{key} #{flags[key]}; #{@flag_max} is simulated."
    {Map.merge(flags, Map.new(over, &{&1, @flag_max})), notes}
  end

  defp limit_children(id, :dynamic, children) when length(children) > @dynamic_children_max do
    note = "#{id} has #{length(children)} dynamic children; the first #{@dynamic_children_max} are simulated."
    {Enum.take(children, @dynamic_children_max), [note]}
  end

  defp limit_children(_id, _strategy, children), do: {children, []}

  defp label(id) when is_atom(id), do: id |> Atom.to_string() |> String.replace_prefix("Elixir.", "")
  defp label(id), do: if(is_binary(id) and String.valid?(id), do: id, else: inspect(id, limit: 5, printable_limit: 80))

  defp encode(%{} = map), do: [?{, Enum.map_intersperse(map, ?,, fn {k, v} -> [encode(k), ?:, encode(v)] end), ?}]
  defp encode(list) when is_list(list), do: [?[, Enum.map_intersperse(list, ?,, &encode/1), ?]]
  defp encode(plain) when is_integer(plain) or is_boolean(plain), do: to_string(plain)
  defp encode(text), do: [?", for(<<byte <- to_string(text)>>, do: escape(byte)), ?"]

  defp escape(byte) when byte < 32 or byte in [?", ?\\], do: "\\u00" <> Base.encode16(<<byte>>)
  defp escape(byte), do: byte
end
