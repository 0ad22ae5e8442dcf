defmodule Regex do
  # `re_pattern` holds the numbers of the named groups.
  defstruct re_pattern: nil, source: "", opts: []

  @flags %{
    ?i => [:caseless],
    ?m => [:multiline],
    ?s => [:dotall],
    ?u => [:unicode, :ucp],
    ?x => [:extended],
    ?U => [:ungreedy],
    ?f => [:firstline]
  }

  def compile(source, options \\ "")

  def compile(source, flags) when is_binary(flags) do
    case for(<<flag <- flags>>, not is_map_key(@flags, flag), into: "", do: <<flag>>) do
      "" -> compile(source, Enum.flat_map(:lists.reverse(:binary.bin_to_list(flags)), &@flags[&1]))
      unknown -> {:error, {:invalid_option, unknown}}
    end
  end

  def compile(source, options) when is_binary(source) and is_list(options) do
    with {:ok, names} <- :elixir.compile_regex(source, options),
         do: {:ok, %Regex{re_pattern: :lists.sort(names), source: source, opts: options}}
  end

  def compile!(source, options \\ "") do
    case compile(source, options) do
      {:ok, regex} -> regex
      {:error, {reason, position}} -> raise Regex.CompileError, "#{reason} at position #{position}"
    end
  end

  def source(%Regex{source: source}), do: source
  def opts(%Regex{opts: options}), do: options
  def names(%Regex{re_pattern: names}), do: for({name, _} <- names, do: name)
  def __flags__, do: @flags

  def escape(string) when is_binary(string),
    do:
      for(<<byte <- string>>,
        into: "",
        do: if(byte in ~c".^$*+?()[]{}|#-\\\t\n\v\f\r ", do: <<?\\, byte>>, else: <<byte>>)
      )

  def match?(%Regex{} = regex, string) when is_binary(string),
    do: :elixir.run_regex(regex, string, 0, false) != []

  def run(%Regex{} = regex, string, options \\ []) when is_binary(string),
    do: List.first(captures(regex, string, options, false))

  def scan(%Regex{} = regex, string, options \\ []) when is_binary(string),
    do: captures(regex, string, options, true)

  def named_captures(regex, string, options \\ []) do
    values = run(regex, string, [capture: :all_names] ++ options)
    values && Map.new(Enum.zip(names(regex), values))
  end

  defp captures(regex, string, options, global?) do
    for groups <- :elixir.run_regex(regex, string, Keyword.get(options, :offset, 0), global?) do
      spans = chosen(groups, Keyword.get(options, :capture, :all), regex)
      if Keyword.get(options, :return, :binary) == :index, do: spans, else: Enum.map(spans, &text(string, &1))
    end
  end

  defp chosen(groups, :all, _regex), do: groups
  defp chosen([whole | _], :first, _regex), do: [whole]
  defp chosen([_ | groups], :all_but_first, _regex), do: groups
  defp chosen(_groups, :none, _regex), do: []
  defp chosen(groups, :all_names, regex), do: chosen(groups, names(regex), regex)

  defp chosen(groups, wanted, %{re_pattern: names}) when is_list(wanted) do
    for group <- wanted do
      {_, number} =
        if is_integer(group),
          do: {nil, group},
          else: List.keyfind(names, to_string(group), 0, {nil, length(groups)})

      Enum.at(groups, number, {-1, 0})
    end
  end

  defp text(_string, {-1, _}), do: ""
  defp text(string, {start, size}), do: binary_part(string, start, size)

  def split(%Regex{} = regex, string, options \\ []) when is_binary(string) do
    spans = regex |> scan(string, capture: Keyword.get(options, :on, :first), return: :index) |> Enum.concat()
    spans = if string == "", do: [], else: Enum.reject(spans, &(elem(&1, 0) < 0))
    :elixir.split_at_matches(string, parting(spans), options)
  end

  # An empty match right after another match parts nothing.
  defp parting([{start, size} = span, {next, 0} | rest]) when next == start + size, do: parting([span | rest])
  defp parting([span | rest]), do: [span | parting(rest)]
  defp parting([]), do: []

  def replace(%Regex{} = regex, string, replacement, options \\ []) when is_binary(string) do
    changes =
      for [whole | _] = groups <- :elixir.run_regex(regex, string, 0, Keyword.get(options, :global, true)),
          do: {whole, substitute(replacement, &text(string, Enum.at(groups, &1, {-1, 0})))}

    :elixir.replace_matches(string, changes)
  end

  defp substitute(fun, group) when is_function(fun),
    do: apply(fun, Enum.map(0..(elem(:elixir.fun_parts(fun), 1) - 1)//1, group))

  defp substitute("\\\\" <> rest, group), do: [?\\ | substitute(rest, group)]

  defp substitute("\\g{" <> rest, group),
    do: with({number, "}" <> rest} <- Integer.parse(rest), do: [group.(number) | substitute(rest, group)])

  defp substitute(<<?\\, digit, rest::binary>>, group) when digit in ?0..?9,
    do:
      with(
        {number, rest} <- Integer.parse(<<digit, rest::binary>>),
        do: [group.(number) | substitute(rest, group)]
      )

  defp substitute(<<byte, rest::binary>>, group), do: [byte | substitute(rest, group)]
  defp substitute("", _group), do: []

  def re_pattern(%Regex{} = regex), do: {:re_pattern, 0, 0, 0, regex}
  def recompile(%Regex{} = regex), do: {:ok, regex}
  def recompile!(%Regex{} = regex), do: regex
  def regex?(term), do: is_struct(term, Regex)
end

defmodule Regex.CompileError do
  defexception message: "regex could not be compiled"
end

defimpl Inspect, for: Regex do
  def inspect(%{source: source, opts: options}, _opts) do
    flags = for option <- :lists.reverse(options), {flag, [^option | _]} <- Regex.__flags__(), do: flag

    escapes = %{
      "/" => "\\/",
      "\#{" => "\\\#{",
      "\n" => "\\n",
      "\t" => "\\t",
      "\r" => "\\r",
      "\\/" => "\\/",
      "\\\\" => "\\\\"
    }

    "~r/#{String.replace(source, Map.keys(escapes), &escapes[&1])}/#{flags}"
  end
end
