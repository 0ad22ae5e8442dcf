defmodule ExUnit.DocTest do
  defmacro doctest(module, options \\ []) do
    quote do
      require unquote(module)
      unquote(define(quote(do: :elixir_doctest.tests(unquote(module), unquote(options))), __CALLER__))
    end
  end

  defmacro doctest_file(file, options \\ []),
    do: define(quote(do: :elixir_doctest.file_tests(unquote(file), unquote(options))), __CALLER__)

  defp define(tests, caller) do
    body = [do: {:unquote, [], [quote(do: body)]}]
    test = ExUnit.Case.__define__(:doctest, quote(do: text), quote(do: _), body, quote(do: tags), caller)
    quote do: for({text, tags, body} <- unquote(tests), do: unquote(test))
  end
end

# Makes tests of the `iex>` examples in the documentation of a module.
defmodule :elixir_doctest do
  def tests(module, options) do
    {only, except} = {options[:only], options[:except] || []}

    examples =
      for {subject, place, text} <- docs(module),
          subject != nil and subject not in except and (only == nil or subject in only),
          example <- examples(text, place[:line] + 1),
          do: {name(module, subject), place[:file], example}

    numbered(examples, module, if(options[:import], do: [quote(do: import(unquote(module)))], else: []), options)
  end

  def file_tests(file, options) do
    examples = file |> File.read!() |> String.replace("\r\n", "\n") |> examples(1)
    numbered(Enum.map(examples, &{file, String.to_charlist(file), &1}), file, [], options)
  end

  defp numbered(examples, origin, imports, options) do
    for {{name, file, {line, text, steps}}, number} <- Enum.with_index(examples, 1) do
      source = {text, [file: file, line: line]}
      checks = for step <- steps, do: check(step, source, options[:inspect_opts] || [])
      tags = [doctest: origin, doctest_line: line] ++ (options[:tags] || [])
      {"#{name} (#{number})", tags, {:__block__, [], imports ++ checks}}
    end
  end

  defp name(module, :moduledoc), do: "module #{inspect(module)}"
  defp name(module, {name, arity}), do: "#{inspect(module)}.#{name}/#{arity}"

  # An example begins with a prompt, and ends with an empty line or a code fence.
  defp examples(text, first_line) do
    text
    |> String.split("\n")
    |> Enum.with_index(first_line)
    |> Enum.chunk_by(fn {line, _} -> String.trim(line) == "" or String.trim(line) =~ ~r/^(```|~~~)/ end)
    |> Enum.map(&Enum.drop_while(&1, fn {line, _} -> not (line =~ ~r/^\s*iex(\(\d+\))?>/) end))
    |> Enum.reject(&(&1 == []))
    |> Enum.map(fn [{first, number} | _] = numbered ->
      indent = byte_size(first) - byte_size(String.trim_leading(first))
      lines = for {line, _} <- numbered, do: String.replace(line, ~r/^ {0,#{indent}}/, "")
      {number, Enum.join(lines, "\n"), lines |> Enum.reduce([], &add_line/2) |> Enum.reverse()}
    end)
  end

  # A step is an expression and the lines of its expected result.
  defp add_line(line, steps) do
    case {Regex.run(~r/^(iex|\.\.\.)(?:\(\d*\))?> ?(.*)$/, line), steps} do
      {[_, "...", code], [{begun, []} | earlier]} -> [{begun <> "\n" <> code, []} | earlier]
      {[_, "iex", code], [{begun, []} | earlier]} -> [{begun <> "\n" <> code, []} | earlier]
      {[_, _, code], _} -> [{code, []} | steps]
      {nil, [{code, expected} | earlier]} -> [{code, expected ++ [line]} | earlier]
    end
  end

  defp check({code, []}, source, _options), do: quoted(code, source)

  defp check({code, lines}, source, options) do
    expected = Enum.join(lines, "\n")
    expression = quoted(code, source)

    cond do
      parts = Regex.run(~r/^\*\* \(([\w.]+)\) ?(.*)$/s, expected) ->
        [_, exception, message] = parts

        quote do
          :elixir_doctest.raises(
            fn -> unquote(expression) end,
            unquote(Module.concat([exception])),
            unquote(message),
            unquote(source)
          )
        end

      expected =~ ~r/^#[A-Z][\w.]*</ ->
        text = quote do: inspect(unquote(expression), unquote(Macro.escape(options)))
        equality(text, expected, "inspect(#{code}) === #{inspect(expected)}", source)

      true ->
        equality(expression, quoted(expected, source), "#{code} === #{expected}", source)
    end
  end

  # A syntax error names the line of the example. The code gets that of `doctest`, since it belongs to the test's file.
  defp quoted(code, {_text, [file: file, line: line]}) do
    List.to_string(file)
    |> parse(String.duplicate("\n", line - 1) <> code)
    |> Macro.prewalk(fn node -> Macro.update_meta(node, &Keyword.delete(&1, :line)) end)
  end

  defp fail({text, place}, fields),
    do: reraise(ExUnit.AssertionError, [doctest: text] ++ fields, [{__MODULE__, :__MODULE__, 0, place}])

  defp equality(left, right, code, source) do
    quote do
      left = unquote(left)
      :elixir_doctest.equal(left, unquote(right), unquote(code), unquote(source))
    end
  end

  def equal(same, same, _code, _source), do: :ok

  def equal(left, right, code, source),
    do: fail(source, message: "Doctest failed", expr: code, left: left, right: right)

  def raises(fun, exception, expected, source) do
    problem =
      try do
        fun.()
        "expected exception #{inspect(exception)} but nothing was raised"
      rescue
        error -> difference(error, Exception.message(error), exception, expected)
      end

    if problem, do: fail(source, message: "Doctest failed: " <> problem)
  end

  defp difference(%exception{}, actual, exception, expected) do
    is_prefix =
      String.ends_with?(expected, "...") and String.starts_with?(actual, String.slice(expected, 0..-4//1))

    if not is_prefix and actual != expected,
      do:
        "wrong message for #{inspect(exception)}\nexpected:\n  #{inspect(expected)}\nactual:\n  #{inspect(actual)}"
  end

  defp difference(%other{}, actual, exception, _expected),
    do: "expected exception #{inspect(exception)} but got #{inspect(other)} with message #{inspect(actual)}"
end
