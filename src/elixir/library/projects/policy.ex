# Runs a user's voting policy. project/policy.ts calls it on a node of its own.
defmodule :elixir_policy do
  @decisions [:accept, :reject, :abstain]
  @state_length_max 100_000

  # Returns the ballot as text, and `{:ok, decision, reason, state, state as text}` or `{:error, banner, line, report}`.
  def vote(prepare, {module, _} = place, ballot, state) do
    if prepare, do: prepare.()
    {_, ref} = spawn_monitor(fn -> exit({:voted, outcome(module, ballot, state)}) end)

    receive do
      {:DOWN, ^ref, _, _, reason} -> {inspect(ballot), result(reason, place)}
    after
      60_000 -> {inspect(ballot), result(:timeout, place)}
    end
  end

  defp outcome(module, ballot, state) do
    checked(module.vote(ballot, state))
  catch
    kind, reason -> {:raised, kind, reason, __STACKTRACE__}
  end

  defp checked({vote, state}) do
    text = inspect(state, limit: @state_length_max, printable_limit: @state_length_max)

    case parts(vote) do
      _ when byte_size(text) > @state_length_max ->
        {:invalid, "returned a state of more than 100,000 characters"}

      {decision, reason} when decision in @decisions and is_binary(reason) ->
        {:ok, decision, reason, state, text}

      _ ->
        {:invalid,
         "must give :accept, :reject, :abstain or %{decision: …, reason: \"…\"} as its vote; got #{inspect(vote)}"}
    end
  end

  defp checked(other), do: {:invalid, "must return {vote, state}; got #{inspect(other)}"}

  defp parts(%{decision: decision, reason: reason} = vote) when map_size(vote) == 2, do: {decision, reason}
  defp parts(%{decision: decision} = vote) when map_size(vote) == 1, do: parts(decision)
  defp parts({decision, reason}), do: {decision, reason}
  defp parts(decision), do: {decision, "voting policy"}

  defp result({:voted, {:ok, _, _, _, _} = voted}, _place), do: voted
  defp result({:voted, {:raised, kind, reason, stack}}, place), do: failure(kind, reason, stack, place)
  defp result({:voted, {:invalid, problem}}, place), do: mistake("vote/2 " <> problem, [], place)
  defp result(:timeout, place), do: mistake("vote/2 did not return within 60 seconds", [], place)

  defp result({:endless_loop, stack}, place),
    do: mistake("endless loop: vote/2 was stopped after 5 million calls", stack, place)

  defp result(reason, place), do: failure(:exit, reason, [], place)

  defp mistake(message, stack, place), do: failure(:error, RuntimeError.exception(message), stack, place)

  # Without a line of the user's in the stack trace, that of `vote/2` stands in.
  defp failure(kind, reason, stack, {module, {file, first}}) do
    line = Enum.find_value(stack, fn {_, _, _, place} -> place[:line] end)
    stack = if line, do: stack, else: stack ++ [{module, :vote, 2, [file: file, line: first]}]
    {:error, Exception.format_banner(kind, reason, stack), line || first, Exception.format(kind, reason, stack)}
  end
end
