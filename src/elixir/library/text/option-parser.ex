defmodule OptionParser do
  def parse(argv, options \\ []) when is_list(argv), do: walk(argv, settings(options), :all, {[], [], []})

  def parse_head(argv, options \\ []) when is_list(argv),
    do: walk(argv, settings(options), :head, {[], [], []})

  def parse!(argv, options \\ []), do: checked(parse(argv, options), options)
  def parse_head!(argv, options \\ []), do: checked(parse_head(argv, options), options)
  def next(argv, options \\ []) when is_list(argv), do: step(argv, settings(options))

  defp settings(options) do
    if options[:switches] && options[:strict],
      do: raise(ArgumentError, ":switches and :strict cannot be given together")

    types = for {name, type} <- options[:strict] || options[:switches] || [], do: {name, List.wrap(type)}

    for {_, type} <- types,
        (wrong = type -- [:boolean, :count, :integer, :float, :string, :regex, :keep]) != [],
        do: raise(ArgumentError, "invalid switch types/modifiers: " <> Enum.map_join(wrong, ", ", &inspect/1))

    Map.merge(Map.new(options), %{types: types, strict?: options[:strict] != nil})
  end

  defp walk(argv, settings, scope, {parsed, args, invalid}) do
    case step(argv, settings) do
      {:ok, name, value, rest} ->
        walk(rest, settings, scope, {store(parsed, name, value, settings.types[name] || []), args, invalid})

      {:invalid, switch, value, rest} ->
        walk(rest, settings, scope, {parsed, args, invalid ++ [{switch, value}]})

      {:undefined, switch, _value, rest} ->
        walk(
          rest,
          settings,
          scope,
          {parsed, args, if(settings.strict?, do: invalid ++ [{switch, nil}], else: invalid)}
        )

      {:error, ["--" | rest]} ->
        {parsed, args ++ if(settings[:return_separator], do: ["--" | rest], else: rest), invalid}

      {:error, [arg | rest]} when scope == :all ->
        walk(rest, settings, scope, {parsed, args ++ [arg], invalid})

      {:error, rest} ->
        {parsed, args ++ rest, invalid}
    end
  end

  defp store(parsed, name, value, type) do
    cond do
      :count in type -> List.keystore(parsed, name, 0, {name, Keyword.get(parsed, name, 0) + 1})
      :keep in type -> parsed ++ [{name, value}]
      true -> Keyword.delete(parsed, name) ++ [{name, value}]
    end
  end

  defp step(argv, settings) do
    if argv == [] or hd(argv) == "--" or value?(hd(argv)) do
      {:error, argv}
    else
      destructure [switch, value], String.split(hd(argv), "=", parts: 2)
      switch(switch, value, tl(argv), settings)
    end
  end

  defp value?(arg), do: arg == "-" or not String.starts_with?(arg, "-") or arg =~ ~r/^-( |\d+(\.\d+)?$)/

  defp switch("--" <> text = switch, value, rest, settings) do
    name = name(text, settings)
    negated = with "no-" <> positive <- text, do: name(positive, settings), else: (_ -> nil)

    cond do
      String.contains?(text, "_") ->
        {:undefined, switch, value, rest}

      negated && :boolean in (settings.types[negated] || []) ->
        if value, do: {:invalid, switch, value, rest}, else: {:ok, negated, false, rest}

      true ->
        typed(name, switch, value, rest, settings)
    end
  end

  defp switch("-" <> letters = switch, value, rest, settings) do
    name = Enum.find_value(settings[:aliases] || [], fn {short, name} -> "#{short}" == letters && name end)

    if name || String.length(letters) < 2 do
      typed(name, switch, value, rest, settings)
    else
      single = for letter <- String.codepoints(letters), do: "-" <> letter
      step(List.update_at(single, -1, &if(value, do: &1 <> "=" <> value, else: &1)) ++ rest, settings)
    end
  end

  defp name(text, settings) do
    text = String.replace(text, "-", "_")
    if settings[:allow_nonexistent_atoms], do: String.to_atom(text), else: String.to_existing_atom(text)
  rescue
    ArgumentError -> nil
  end

  defp typed(name, switch, value, rest, settings) do
    type = name && settings.types[name]
    kind = type && List.first(type -- [:keep], :string)

    cond do
      name != nil and type == nil and settings.strict? ->
        {:undefined, switch, value, rest}

      value == nil and kind not in [:boolean, :count] and rest != [] and value?(hd(rest)) ->
        typed(name, switch, hd(rest), tl(rest), settings)

      name == nil ->
        {:undefined, switch, value, rest}

      true ->
        with {:ok, cast} <- cast(kind, value),
             do: {:ok, name, cast, rest},
             else: (_ -> {:invalid, switch, value, rest})
    end
  end

  defp cast(kind, nil) when kind in [nil, :boolean], do: {:ok, true}
  defp cast(:count, nil), do: {:ok, 1}
  defp cast(:boolean, value) when value in ["true", "false"], do: {:ok, value == "true"}
  defp cast(kind, value) when value == nil or kind in [:boolean, :count], do: :error
  defp cast(:integer, value), do: with({number, ""} <- Integer.parse(value), do: {:ok, number})
  defp cast(:float, value), do: with({number, ""} <- Float.parse(value), do: {:ok, number})
  defp cast(:regex, value), do: Regex.compile(value, "u")
  defp cast(_string, value), do: {:ok, value}

  defp checked({parsed, args, []}, _options), do: {parsed, args}

  defp checked({_, _, invalid}, options) do
    types = settings(options).types
    aliases = options[:aliases] || []
    count = if tl(invalid) == [], do: "1 error", else: "#{length(invalid)} errors"
    problems = Enum.map_join(invalid, "\n", &problem(&1, types, aliases))
    usage = types |> Enum.sort() |> Enum.map_join(&usage(&1, aliases))
    raise OptionParser.ParseError, "#{count} found!\n#{problems}\n\nSupported options:#{usage}"
  end

  defp problem({switch, value}, types, aliases) do
    known =
      Enum.find(types, fn {name, _} ->
        switch in [dashed(name), dashed(:"no_#{name}") | shorts(name, aliases)]
      end)

    similar = types |> Enum.map(&dashed(elem(&1, 0))) |> Enum.max_by(&likeness(&1, switch), fn -> "" end)
    kind = known && List.first(elem(known, 1) -- [:keep], :string)

    cond do
      known && value -> "#{switch} : Expected type #{kind}, got #{inspect(value)}"
      known -> "#{switch} : Missing argument of type #{kind}"
      likeness(similar, switch) > 0.8 -> "#{switch} : Unknown option. Did you mean #{similar}?"
      true -> "#{switch} : Unknown option"
    end
  end

  defp likeness(a, b), do: String.jaro_distance(String.trim_leading(a, "-"), String.trim_leading(b, "-"))
  defp shorts(name, aliases), do: for({short, ^name} <- aliases, do: "-#{short}")
  defp dashed(name), do: "--" <> String.replace("#{name}", "_", "-")

  defp usage({name, type}, aliases) do
    text =
      case List.first(type -- [:keep], :string) do
        :boolean -> "#{dashed(name)}, #{dashed(:"no_#{name}")}"
        kind -> "#{dashed(name)} #{String.upcase("#{kind}")}"
      end

    repeats = if :keep in type, do: " (may be given more than once)"
    shorts = with [_ | _] = shorts <- shorts(name, aliases), do: " (alias: #{Enum.join(shorts, ", ")})"
    "\n  #{text}#{shorts}#{repeats}"
  end

  def to_argv(parsed, options \\ []) do
    Enum.flat_map(parsed, fn
      {_name, nil} ->
        []

      {name, true} ->
        [dashed(name)]

      {name, false} ->
        [dashed("no_#{name}")]

      {name, value} ->
        if options[:switches][name] == :count,
          do: List.duplicate(dashed(name), value),
          else: [dashed(name), "#{value}"]
    end)
  end

  def split(text) when is_binary(text), do: words(text, "", nil)

  defp words(<<?\\, char, rest::binary>>, word, mark) when char == mark or (mark == nil and char in ~c" '\""),
    do: words(rest, word <> <<char>>, mark)

  defp words(<<mark, rest::binary>>, word, nil) when mark in ~c"'\"", do: words(rest, word, mark)
  defp words(<<mark, rest::binary>>, word, mark), do: words(rest, word, nil)
  defp words(" " <> rest, word, nil), do: ([word] -- [""]) ++ words(rest, "", nil)
  defp words(<<byte, rest::binary>>, word, mark), do: words(rest, word <> <<byte>>, mark)
  defp words("", word, nil), do: [word] -- [""]

  defp words("", _word, mark),
    do: raise("argv string did not terminate properly, a #{<<mark>>} was opened but never closed")
end

defmodule OptionParser.ParseError do
  defexception [:message]
end
