# `:sys.trace`, `:sys.statistics` and `:sys.no_debug`. While the node's setting `:sys_debug` is true, runtime/behaviours.ts
# calls each GenServer's handlers through `handle/3`. A server keeps its own options in its dictionary.
defmodule :elixir_sys_debug do
  @trace :"$sys_trace"
  @statistics :"$sys_statistics"

  def trace(server, on?, timeout \\ 5000) when is_boolean(on?),
    do: inside(server, timeout, fn -> set(@trace, on?) end)

  def statistics(server, flag, timeout \\ 5000) when flag in [true, false, :get],
    do: inside(server, timeout, fn -> answer(flag, Process.get(@statistics)) end)

  def no_debug(server, timeout \\ 5000),
    do: inside(server, timeout, fn -> Enum.each([@trace, @statistics], &Process.delete/1) end)

  # Runs in a server that is about to call `init/1`. `plan` names its callback module.
  def begin({:ok, module, _argument} = plan, options) do
    if String.starts_with?(Atom.to_string(module), "Elixir.") do
      if :trace in options, do: set(@trace, true)
      if :statistics in options, do: answer(true, nil)
    else
      :elixir_process.check_debug(options)
    end

    plan
  end

  def begin(failure, _options), do: failure

  defp inside(server, timeout, fun) do
    with {:ok, {:ok, %{module: module} = status}} when not is_map_key(status, :postponed) <-
           :gen.call(server, :system, :get_status, timeout),
         "Elixir." <> _ <- Atom.to_string(module) do
      :elixir_sys.inside(server, fun)
    else
      _ -> :elixir.unsupported("debugging a process that is no GenServer or Agent")
    end
  end

  defp set(key, value) do
    if value, do: Process.put(key, value), else: Process.delete(key)
    :elixir_process.put_setting(:sys_debug, true)
    :ok
  end

  defp answer(true, counts),
    do: set(@statistics, counts || %{since: :erlang.localtime(), reductions: reductions(), in: 0, out: 0})

  defp answer(false, _counts), do: set(@statistics, nil)
  defp answer(:get, nil), do: {:ok, :no_statistics}

  defp answer(:get, counts) do
    {:ok,
     start_time: counts.since,
     current_time: :erlang.localtime(),
     reductions: reductions() - counts.reductions,
     messages_in: counts.in,
     messages_out: counts.out}
  end

  defp reductions, do: elem(Process.info(self(), :reductions), 1)

  def handle(module, name, args) do
    note_message(name, args)
    note_result(apply(module, name, Tuple.to_list(args)), args)
  catch
    :throw, result -> note_result(result, args)
  end

  defp note_message(:handle_call, {request, {from, _}, _}), do: note(:in, "got call ~tp from ~tw", [request, from])
  defp note_message(:handle_cast, {request, _}), do: note(:in, "got cast ~tp", [request])
  defp note_message(:handle_info, {message, _}), do: note(:in, "got ~tp", [message])
  defp note_message(:handle_continue, {argument, _}), do: note(nil, "dbg ~tp", [{:continue, argument}])

  defp note_result(result, args) do
    case {is_tuple(result) && Tuple.to_list(result), args} do
      {[:reply, reply, state | _], {_, {to, _}, _}} -> note(:out, "sent ~tp to ~tw, new state ~tp", [reply, to, state])
      {[:noreply, state | _], _} -> note(nil, "new state ~tp", [state])
      _ -> :ok
    end

    result
  end

  defp note(direction, format, args) do
    with %{^direction => count} = counts <- Process.get(@statistics),
         do: Process.put(@statistics, %{counts | direction => count + 1})

    if Process.get(@trace), do: :io.format("*DBG* ~tp #{format}~n", [:elixir_process.name_or_pid(self()) | args])
  end
end
