# Writes the supervision tree of a running application as JSON for MABEAM Live. In IEx, or a release's remote console:
#
#     Code.require_file("dump_tree.exs")
#     DumpTree.write(MyApp.Supervisor, "tree.json")
#
# It only reads. Start arguments and state are left out, since they can hold secrets.
defmodule DumpTree do
  def write(supervisor, path) do
    pid = GenServer.whereis(supervisor) || raise ArgumentError, "#{inspect(supervisor)} is not running"
    File.write!(path, [encode(Map.put(describe(pid), :id, label(supervisor))), ?\n])
  end

  # A DynamicSupervisor crashes on :supervisor.get_childspec/2, so its children come from its state.
  defp describe(pid) do
    case :sys.get_state(pid) do
      %DynamicSupervisor{} = state ->
        children =
          for {child, {_start, restart, shutdown, type, modules}} <- Enum.sort(state.children) do
            entry(:undefined, child, modules, %{restart: restart, shutdown: shutdown, type: type})
          end

        %{strategy: :dynamic, intensity: state.max_restarts, period: state.max_seconds, children: children}

      # OTP has no call for a supervisor's flags; these are fields of its state record.
      state when elem(state, 0) == :state ->
        flags = %{strategy: elem(state, 2), intensity: elem(state, 5), period: elem(state, 6)}
        auto = Enum.find(Tuple.to_list(state), :never, &(&1 in [:any_significant, :all_significant]))
        Map.merge(flags, %{autoShutdown: auto, children: static_children(pid)})
    end
  end

  defp static_children(pid) do
    for {id, child, _type, modules} <- Enum.reverse(:supervisor.which_children(pid)),
        is_pid(child),
        {:ok, spec} <- [:supervisor.get_childspec(pid, if(id == :undefined, do: child, else: id))] do
      entry(id, child, modules, Map.take(spec, [:restart, :shutdown, :type, :significant]))
    end
  end

  defp entry(id, pid, modules, fields) do
    fields = Map.put(fields, :id, label(if id == :undefined, do: List.first(List.wrap(modules)), else: id))
    local? = node(pid) == node()

    if local? and match?({:supervisor, _, _}, :proc_lib.translate_initial_call(pid)),
      do: Map.merge(fields, describe(pid)),
      else: fields
  end

  defp label(id), do: id |> inspect(limit: 5, printable_limit: 80) |> String.trim_leading(":")

  defp encode(%{} = map), do: [?{, Enum.map_intersperse(map, ?,, fn {k, v} -> [encode(k), ?:, encode(v)] end), ?}]
  defp encode(list) when is_list(list), do: [?[, Enum.map_intersperse(list, ?,, &encode/1), ?]]
  defp encode(plain) when is_integer(plain) or is_boolean(plain), do: to_string(plain)
  defp encode(text), do: [?", String.replace(to_string(text), ~r/["\\]/, "\\\\\\0"), ?"]
end
