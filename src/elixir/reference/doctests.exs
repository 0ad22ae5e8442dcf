# Prints, as JSON, the examples in the documentation of the modules that are named as arguments.
# Each becomes a script that raises unless the example holds. Those that fail on this Elixir are left out.
defmodule Doctests do
  def of(module) do
    {:docs_v1, _, _, _, overview, _, entries} = Code.fetch_docs(module)
    docs = for {{_, name, arity}, _, _, doc, _} <- entries, do: {"#{name}/#{arity}", doc}

    for {name, %{"en" => text}} <- [{"overview", overview} | docs],
        {steps, number} <- text |> examples() |> Enum.with_index(1),
        script = "require #{inspect(module)}\n" <> Enum.map_join(steps, "\n", &check/1),
        passes?(script),
        do: %{module: inspect(module), name: "#{name} (#{number})", script: script}
  end

  defp examples(text) do
    for [block, indent] <- Regex.scan(~r/^( *)iex(?:\(\d+\))?>.*(?:\n(?! *```).+)*/m, text) do
      block |> String.split("\n") |> Enum.map(&String.replace_prefix(&1, indent, "")) |> steps([])
    end
  end

  defp steps([], done), do: Enum.reverse(done)

  defp steps([line | rest], done) do
    case {Regex.run(~r/^(iex|\.\.\.)(?:\(\d+\))?>(.*)/, line), done} do
      {[_, "iex", code], _} -> steps(rest, [{code, ""} | done])
      {[_, "...", more], [{code, ""} | earlier]} -> steps(rest, [{code <> "\n" <> more, ""} | earlier])
      {_, [{code, expected} | earlier]} -> steps(rest, [{code, expected <> line <> "\n"} | earlier])
    end
  end

  defp check({code, expected}) do
    expected = String.trim(expected)

    case Regex.run(~r/\A\*\* \(([\w.]+)\) ?(.*)\z/s, expected) do
      [_, exception, message] ->
        pattern =
          message
          |> String.trim_trailing("...")
          |> String.trim_trailing()
          |> inspect(printable_limit: :infinity)

        ending = if String.ends_with?(message, "..."), do: "_", else: ~s(ending when ending in ["", "\\n"])

        """
        try do
        #{code}
        rescue
          error in #{exception} -> case Exception.message(error), do: (#{pattern} <> #{ending} -> :ok)
        else
          value -> raise "nothing was raised: " <> inspect(value)
        end
        """

      nil when expected == "" ->
        code

      nil ->
        {show, wanted} =
          if expected =~ ~r/\A#[A-Z][\w.]*</, do: {"inspect", inspect(expected)}, else: {"", expected}

        ~s|doctest_value = #{show}((#{code}\n))\nif doctest_value !== (#{wanted}\n), do: raise("got " <> inspect(doctest_value))|
    end
  end

  defp passes?(script) do
    {pid, ref} =
      spawn_monitor(fn ->
        Process.group_leader(self(), elem(StringIO.open(""), 1))

        try do
          Code.with_diagnostics(fn -> Code.eval_string(script) end)
        catch
          _, _ -> exit(:failed)
        end

        exit(:passed)
      end)

    receive do
      {:DOWN, ^ref, _, _, reason} -> reason == :passed
    after
      10_000 -> Process.exit(pid, :kill) && false
    end
  end
end

Logger.configure(level: :none)
System.argv() |> Enum.flat_map(&Doctests.of(Module.concat([&1]))) |> JSON.encode!() |> IO.puts()
