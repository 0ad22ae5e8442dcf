# A compiled pattern holds a `Regex`.
defmodule :re do
  @compile_options [
    :unicode,
    :ucp,
    :caseless,
    :multiline,
    :dotall,
    :extended,
    :ungreedy,
    :firstline,
    :dollar_endonly
  ]

  def compile(source, options \\ []) do
    with {:ok, regex} <- Regex.compile(text(source, :unicode in options), options),
         do: {:ok, Regex.re_pattern(regex)}
  end

  def inspect({:re_pattern, _, _, _, regex}, :namelist), do: {:namelist, Regex.names(regex)}

  def run(subject, pattern, options \\ []) do
    {regex, subject, options} = prepare(subject, pattern, options, [:global, :capture, :offset])
    destructure [_, wanted, type], Tuple.to_list(List.keyfind(options, :capture, 0, {:capture, :all}))

    how = [
      capture: wanted,
      offset: :proplists.get_value(:offset, options, 0),
      return: if(type in [nil, :index], do: :index, else: :binary)
    ]

    convert = fn groups -> if type == :list, do: Enum.map(groups, &as(&1, :list, regex)), else: groups end

    case if(:global in options, do: Regex.scan(regex, subject, how), else: Regex.run(regex, subject, how)) do
      nil -> :nomatch
      groups -> matched(groups, :global in options, wanted in [:none, []], convert)
    end
  end

  defp matched([], true, _silent?, _convert), do: :nomatch
  defp matched(_groups, _global?, true, _convert), do: :match
  defp matched(matches, true, false, convert), do: {:match, Enum.map(matches, convert)}
  defp matched(groups, false, false, convert), do: {:match, convert.(groups)}

  def replace(subject, pattern, replacement, options \\ []) do
    {regex, subject, options} = prepare(subject, pattern, options, [:global, :return])
    matches = Regex.scan(regex, subject, return: :index)

    changes =
      for spans <- if(:global in options, do: matches, else: Enum.take(matches, 1)) do
        groups = Enum.map(spans, &part(subject, &1))

        if is_function(replacement, 2),
          do: {hd(spans), text(replacement.(hd(groups), tl(groups)), unicode?(regex))},
          else: {hd(spans), fill(text(replacement, unicode?(regex)), groups)}
      end

    as(:elixir.replace_matches(subject, changes), :proplists.get_value(:return, options), regex)
  end

  defp fill(template, groups) do
    Regex.replace(~r/&|\\g\{(\d+)\}|\\g?(\d+)|\\(.)/s, template, fn
      "&", _, _, _ -> hd(groups)
      _, "", "", char -> char
      "\\0", _, _, _ -> "0"
      _, braced, plain, _ -> Enum.at(groups, String.to_integer(braced <> plain), "")
    end)
  end

  def split(subject, pattern, options \\ []) do
    {regex, subject, options} = prepare(subject, pattern, options, [:return, :trim, :parts])
    parts = :proplists.get_value(:parts, options, :infinity)
    matches = Enum.reject(Regex.scan(regex, subject, return: :index), &(hd(&1) == {0, 0}))
    matches = if parts in [0, :infinity], do: matches, else: Enum.take(matches, parts - 1)

    count = group_count(regex)

    {pieces, from} =
      Enum.flat_map_reduce(matches, 0, fn [{start, size} | groups], from ->
        groups = groups ++ List.duplicate({0, 0}, count - length(groups))

        if size == 0 and start == from,
          do: {[], from},
          else: {Enum.map([{from, start - from} | groups], &part(subject, &1)), start + size}
      end)

    reversed = [binary_slice(subject, from..-1//1) | :lists.reverse(pieces)]
    reversed = if parts == 0 or :trim in options, do: Enum.drop_while(reversed, &(&1 == "")), else: reversed
    for piece <- :lists.reverse(reversed), do: as(piece, :proplists.get_value(:return, options), regex)
  end

  defp prepare(subject, pattern, options, known) do
    {compiling, others} = Enum.split_with(options, &(&1 in @compile_options))

    for option <- others,
        if(is_tuple(option), do: elem(option, 0), else: option) not in known,
        do: :elixir.unsupported("the option #{Kernel.inspect(option)} of :re")

    # The field `re_pattern` of a `Regex` has only the names of its groups here.
    if pattern == [] or match?([{_, _} | _], pattern),
      do: :elixir.unsupported("an empty list, or the field re_pattern, as a pattern of :re")

    case if(is_tuple(pattern), do: {:ok, pattern}, else: compile(pattern, compiling)) do
      {:ok, {:re_pattern, _, _, _, regex}} -> {regex, text(subject, unicode?(regex)), others}
      _ -> :erlang.error(:badarg)
    end
  end

  # A match leaves out the last groups if they took no part, so the count comes from a pattern whose last group does.
  defp group_count(regex) do
    line_end = if :extended in Regex.opts(regex), do: "\n"

    length(Regex.run(Regex.compile!("(?:#{Regex.source(regex)}#{line_end})(?!)|()", Regex.opts(regex)), "")) -
      2
  end

  defp unicode?(regex), do: :unicode in Regex.opts(regex)

  defp text(data, unicode?),
    do: if(unicode?, do: IO.chardata_to_string(data), else: IO.iodata_to_binary(data))

  defp part(subject, {start, size}), do: binary_part(subject, max(start, 0), size)

  defp as(text, :list, regex),
    do: if(unicode?(regex), do: String.to_charlist(text), else: :binary.bin_to_list(text))

  defp as(text, _type, _regex), do: text
end
