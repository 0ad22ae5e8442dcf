# EEx has only its default engine, without `:trim`.
# @difference Data modules

# Templates with the default engine. A template becomes the source of one expression.
defmodule EEx do
  # Each block collects its text in a variable.
  @opening " (eex_parts__ = [];"
  @closing "IO.iodata_to_binary(eex_parts__))"

  def compile_string(template, options \\ []) when is_binary(template) do
    engine = Keyword.get(options, :engine, EEx.SmartEngine)
    engine in [EEx.SmartEngine, EEx.Engine] || :elixir.unsupported("the EEx engine #{inspect(engine)}")
    if options[:trim], do: :elixir.unsupported("the option :trim of EEx")
    source = template |> tokens(options) |> with_first_clauses() |> Enum.map_join(&source/1)
    quoted = Code.string_to_quoted!(@opening <> source <> @closing, Keyword.take(options, [:file, :line]))
    if engine == EEx.SmartEngine, do: Macro.prewalk(quoted, &assign/1), else: quoted
  end

  def compile_file(path, options \\ []),
    do: compile_string(File.read!(path), options ++ [file: to_string(path)])

  def eval_string(template, binding \\ [], options \\ []),
    do: elem(Code.eval_quoted(compile_string(template, options), binding), 0)

  def eval_file(path, binding \\ [], options \\ []),
    do: elem(Code.eval_quoted(compile_file(path, options), binding), 0)

  defmacro function_from_string(kind, name, template, args \\ [], options \\ []),
    do: definition(kind, name, args, quote(do: EEx.compile_string(unquote(template), unquote(options))))

  defmacro function_from_file(kind, name, path, args \\ [], options \\ []),
    do: definition(kind, name, args, quote(do: EEx.compile_file(unquote(path), unquote(options))))

  defp definition(kind, name, args, body) do
    hole = &{:unquote, [], [&1]}
    parameters = quote(do: Enum.map(unquote(args), &{&1, [], nil}))
    {kind, [], [{hole.(name), [], [{:unquote_splicing, [], [parameters]}]}, [do: hole.(body)]]}
  end

  defp tokens(template, options) do
    case String.split(template, "<%", parts: 2) do
      [text] -> [text: text]
      [text, "%" <> rest] -> [{:text, text <> "<%"} | tokens(rest, options)]
      [text, "!--" <> rest] -> [{:text, text} | tag(:comment, rest, "--%>", options)]
      [text, "#" <> rest] -> [{:text, text} | tag(:comment, rest, "%>", options)]
      [text, "=" <> rest] -> [{:text, text} | tag(:shown, rest, "%>", options)]
      [text, rest] -> [{:text, text} | tag(:silent, rest, "%>", options)]
    end
  end

  defp tag(kind, text, mark, options) do
    case String.split(text, mark, parts: 2) do
      [code, rest] ->
        [{kind, code} | tokens(rest, options)]

      [_] ->
        raise EEx.SyntaxError,
          message: "expected closing '#{mark}' for EEx expression",
          file: options[:file] || "nofile"
    end
  end

  # No block lies between `do` and the first clause.
  defp with_first_clauses([{kind, head} = first, {:text, space} = gap, {:silent, clause} = next | rest])
       when kind in [:shown, :silent] do
    if head =~ ~r/\bdo\s*\z/ and clause?(clause) and String.trim(space) == "",
      do: with_first_clauses([{kind, head <> space <> clause} | rest]),
      else: [first | with_first_clauses([gap, next | rest])]
  end

  defp with_first_clauses([token | rest]), do: [token | with_first_clauses(rest)]
  defp with_first_clauses([]), do: []

  defp clause?(code), do: code =~ ~r/->\s*\z/ and not (code =~ ~r/\b(fn|do)\s/)

  defp source({:text, text}),
    do:
      "eex_parts__ = [eex_parts__, #{inspect(text, printable_limit: :infinity, binaries: :as_strings)}];" <>
        line_ends(text)

  defp source({:comment, text}), do: line_ends(text)

  defp source({kind, code}) do
    start =
      cond do
        clause?(code) or code =~ ~r/\A\s*(end|else|rescue|catch|after)\b/ ->
          @closing <> ";"

        kind == :shown ->
          "eex_parts__ = [eex_parts__, Kernel.to_string(("

        true ->
          "_ = [Kernel.is_atom(("
      end

    cond do
      code =~ ~r/((?<![\w:.@])(do|else|rescue|catch|after)|->)\s*\z/ -> start <> code <> @opening
      code =~ ~r/#(?!\{).*\z/ -> start <> code <> "\n))];"
      true -> start <> code <> "))];"
    end
  end

  defp line_ends(text), do: String.duplicate("\n", String.count(text, "\n"))

  defp assign({:@, _, [{name, _, context}]}) when is_atom(context),
    do: quote(do: EEx.Engine.fetch_assign!(unquote({:assigns, [], nil}), unquote(name)))

  defp assign(other), do: other
end

defmodule EEx.Engine do
  def fetch_assign!(assigns, key) do
    with :error <- Access.fetch(assigns, key) do
      IO.warn("assign @#{key} not available in EEx template")
      {:ok, nil}
    end
    |> elem(1)
  end
end

defmodule EEx.SyntaxError do
  defexception [:file, :message]
end
