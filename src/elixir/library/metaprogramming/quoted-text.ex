# `Macro.to_string/1`. It writes what Elixir's formatter would, but does not wrap long lines.
defmodule :elixir_quoted do
  @levels [
    left: [:<-, :\\],
    right: [:when],
    right: [:"::"],
    right: [:|],
    right: [:=],
    left: [:||, :|||, :or],
    left: [:&&, :&&&, :and],
    left: [:==, :!=, :=~, :===, :!==],
    left: [:<, :>, :<=, :>=],
    left: [:|>, :<<<, :>>>, :<<~, :~>>, :<~, :~>, :<~>],
    left: [:in],
    right: [:++, :--, :.., :<>, :+++, :---],
    left: [:+, :-],
    left: [:*, :/],
    left: [:**]
  ]
  @binary for {{side, names}, level} <- Enum.with_index(@levels),
              name <- names,
              into: %{},
              do: {name, {side, level}}
  @unary [:!, :^, :not, :+, :-, :@, :&]
  @sections [:do, :else, :rescue, :catch, :after]
  @without_parentheses ~w(def defp defmacro defmacrop defguard defguardp defdelegate defstruct defexception defoverridable
                          alias import require use raise reraise assert refute)a

  def operator?(name, arity),
    do:
      (arity == 2 and is_map_key(@binary, name)) or (arity == 1 and name in @unary) or
        {name, arity} in [{:.., 0}, {:..//, 3}, {:., 2}]

  def text({name, _, context}) when is_atom(name) and is_atom(context), do: Atom.to_string(name)

  def text({:__aliases__, _, segments}),
    do: Enum.map_join(segments, ".", &if(is_atom(&1), do: Atom.to_string(&1), else: text(&1)))

  def text({:__block__, _, []}), do: "(\n\n)"
  def text({:__block__, _, statements}), do: statements |> Enum.map(&text/1) |> paragraphs()
  def text({:{}, _, items}), do: "{#{arguments(items)}}"
  def text({:%{}, _, [{:|, _, [map, pairs]}]}), do: "%{#{inner(map)} | #{pairs(pairs)}}"
  def text({:%{}, _, pairs}), do: "%{#{pairs(pairs)}}"
  def text({:%, _, [name, map]}), do: "%" <> text(name) <> String.replace_prefix(text(map), "%", "")

  def text({:<<>>, _, parts}),
    do:
      if(interpolated?(parts),
        do: ~s("#{contents(parts, &escaped/1)}"),
        else: "<<#{Enum.map_join(parts, ", ", &segment/1)}>>"
      )

  def text({:fn, _, [{:->, _, [heads, body]}]}), do: function(heads(heads), text(body))
  def text({:fn, _, clauses}), do: "fn\n#{indented(clauses(clauses))}\nend"
  def text({:.., _, []}), do: "(..)"
  def text({:..//, _, [first, last, step]}), do: "#{operand(first)}..#{operand(last)}//#{operand(step)}"

  def text({:&, _, [{:/, _, [name, arity]}]}) when is_integer(arity) and elem(name, 0) != :&,
    do: "&#{text(name)}/#{arity}"

  def text({:&, _, [{:&, _, [_]} = value]}), do: "& " <> text(value)
  def text({:&, _, [{{:., _, [{:&, _, _} | _]}, _, _} = value]}), do: "& " <> text(value)
  def text({:@, _, [{name, _, [value]}]}) when is_atom(name), do: "@#{name} #{arguments([value])}"

  def text({:not, _, [{:in, _, [left, right]}]}),
    do: "#{side(left, :in, :left)} not in #{side(right, :in, :right)}"

  def text({:not, _, [value]}), do: "not " <> operand(value)
  def text({:!, _, [{:!, _, [_]} = value]}), do: "!" <> text(value)
  def text({operator, _, [value]}) when operator in @unary, do: "#{operator}#{operand(value)}"

  def text({operator, _, [left, right]}) when is_map_key(@binary, operator) do
    space = if operator == :.., do: "", else: " "
    Enum.join([side(left, operator, :left), operator, side(right, operator, :right)], space)
  end

  def text({{:., _, [Access, :get]}, _, [container, key]}), do: "#{operand(container)}[#{text(key)}]"
  def text({{:., _, [base, :{}]}, _, names}), do: "#{text(base)}.{#{arguments(names)}}"
  def text({{:., _, [fun]}, _, args}), do: call("#{receiver(fun)}.", args, false)

  def text({{:., _, [left, name]}, meta, args}) when is_atom(name) do
    target = "#{receiver(left)}.#{Macro.inspect_atom(:remote_call, name)}"
    if args == [] and meta[:no_parens], do: target, else: call(target, args, false)
  end

  def text({name, meta, args}) when is_atom(name) and is_list(args) do
    case {Atom.to_string(name), args, meta[:delimiter]} do
      {"sigil_" <> letter, [{:<<>>, _, parts}, modifiers], opening} when opening != nil ->
        closing = Map.get(%{"(" => ")", "[" => "]", "{" => "}", "<" => ">"}, opening, opening)

        "~#{letter}#{opening}#{contents(parts, &String.replace(&1, closing, "\\" <> closing))}#{closing}#{modifiers}"

      {target, _, _} ->
        call(target, args, name in @without_parentheses and args != [])
    end
  end

  def text({target, _, args}) when is_list(args), do: call(text(target), args, false)
  def text({left, right}), do: "{#{arguments([left, right])}}"
  def text([{:->, _, _} | _] = clauses), do: "(#{clauses(clauses)})"

  def text([_ | _] = items) do
    cond do
      List.ascii_printable?(items) -> inspect(items, printable_limit: :infinity)
      Inspect.List.keyword?(items) -> "[#{pairs(items)}]"
      true -> "[#{Enum.map_join(items, ", ", &inner/1)}]"
    end
  end

  def text(number) when is_number(number), do: String.replace(inspect(number), ~r/^-?\d{6,}/, &grouped/1)
  def text(other), do: inspect(other, printable_limit: :infinity, limit: :infinity)

  defp grouped(digits), do: String.replace(digits, ~r/(?<=\d)(?=(\d{3})+$)/, "_")

  ## Operands

  defp inner({:__block__, _, [_, _ | _]} = block), do: "(\n#{indented(text(block))}\n)"
  defp inner(ast), do: text(ast)

  defp operand({operator, _, [_, _]} = ast) when is_map_key(@binary, operator), do: "(#{text(ast)})"

  defp operand({operator, _, [value]} = ast)
       when operator in [:not, :!, :-, :+, :&] and not (operator == :& and is_integer(value)),
       do: "(#{text(ast)})"

  defp operand(ast), do: inner(ast)

  defp receiver({:fn, _, _} = ast), do: "(#{text(ast)})"
  defp receiver(ast), do: operand(ast)

  defp side({operator, _, [_, _]} = ast, parent, position) when is_map_key(@binary, operator) do
    {{_, level}, {binding_side, parent_level}} = {@binary[operator], @binary[parent]}
    mixes_logic? = parent in [:or, :||] and operator in [:and, :&&]
    mixes_lists? = operator != parent and parent in [:|>, :in, :++, :--, :<>, :..] and operator != :..
    clear? = level > parent_level or (level == parent_level and position == binding_side)
    if clear? and not mixes_logic? and not mixes_lists?, do: text(ast), else: "(#{text(ast)})"
  end

  defp side(ast, _parent, _position), do: inner(ast)

  ## Calls and containers

  defp call(target, args, bare?) do
    case List.last(args) do
      [{:do, _} | _] = sections when is_list(sections) ->
        if Enum.all?(sections, &(is_tuple(&1) and elem(&1, 0) in @sections)),
          do: with_blocks(target, Enum.drop(args, -1), sections),
          else: plain_call(target, args, bare?)

      _ ->
        plain_call(target, args, bare?)
    end
  end

  defp plain_call(target, args, true), do: "#{target} #{arguments(args)}"
  defp plain_call(target, args, false), do: "#{target}(#{arguments(args)})"

  defp with_blocks(target, args, sections) do
    head = if args == [], do: target, else: "#{target} #{arguments(args)}"

    head <>
      " " <> Enum.map_join(sections, fn {name, body} -> "#{name}\n#{indented(section(body))}\n" end) <> "end"
  end

  defp section([{:->, _, _} | _] = clauses), do: clauses(clauses)
  defp section(body), do: text(body)

  defp arguments([]), do: ""
  defp arguments([[_ | _] = last]), do: if(Inspect.List.keyword?(last), do: pairs(last), else: text(last))
  defp arguments([last]), do: inner(last)
  defp arguments([first | rest]), do: "#{inner(first)}, #{arguments(rest)}"

  defp pairs(pairs) do
    if Inspect.List.keyword?(pairs),
      do:
        Enum.map_join(pairs, ", ", fn {key, value} -> "#{Macro.inspect_atom(:key, key)} #{inner(value)}" end),
      else: Enum.map_join(pairs, ", ", &association/1)
  end

  defp association({key, value}), do: "#{inner(key)} => #{inner(value)}"
  defp association(other), do: text(other)

  ## Clauses

  defp function(heads, body),
    do: if(body =~ "\n", do: "fn #{heads}->\n#{indented(body)}\nend", else: "fn #{heads}-> #{body} end")

  defp heads([]), do: ""
  defp heads([{:when, _, parts}]), do: "#{arguments(Enum.drop(parts, -1))} when #{text(List.last(parts))} "
  defp heads(patterns), do: Enum.map_join(patterns, ", ", &text/1) <> " "

  defp clauses(clauses) do
    written = for {:->, _, [heads, body]} <- clauses, do: {heads(heads), text(body)}

    if Enum.any?(written, &(elem(&1, 1) =~ "\n")),
      do: Enum.map_join(written, "\n\n", fn {heads, body} -> "#{heads}->\n#{indented(body)}" end),
      else: Enum.map_join(written, "\n", fn {heads, body} -> "#{heads}-> #{body}" end)
  end

  # A statement of several lines has an empty line on each side.
  defp paragraphs([last]), do: last

  defp paragraphs([first, next | rest]),
    do: first <> if(first =~ "\n" or next =~ "\n", do: "\n\n", else: "\n") <> paragraphs([next | rest])

  defp indented(text),
    do: text |> String.split("\n") |> Enum.map_join("\n", &if(&1 == "", do: "", else: "  " <> &1))

  ## Binaries

  defp interpolated?(parts),
    do:
      not Enum.all?(parts, &is_binary/1) and
        Enum.all?(
          parts,
          &(is_binary(&1) or match?({:"::", _, [{{:., _, [Kernel, :to_string]}, _, [_]}, _]}, &1))
        )

  defp contents(parts, escape) do
    Enum.map_join(parts, fn
      {:"::", _, [{_, _, [value]}, _]} -> "\#{" <> text(value) <> "}"
      part -> escape.(part)
    end)
  end

  defp escaped(text), do: elem(:elixir.escape(text, "\"", :infinity), 0)

  defp segment({:"::", _, [value, type]}), do: "#{operand(value)}::#{specifier(type)}"
  defp segment(value), do: text(value)

  defp specifier({operator, _, [left, right]}) when operator in [:-, :*],
    do: "#{specifier(left)}#{operator}#{specifier(right)}"

  defp specifier(other), do: text(other)
end

# `Kernel.dbg/2`.
defmodule :elixir_debug do
  def expand({form, _, args}, _options, _env)
      when form in [:case, :cond, :if, :with, :__block__] and is_list(args),
      do: :elixir.unsupported("dbg of #{if form == :__block__, do: "a block", else: form}")

  def expand(code, options, env) do
    header = "[#{Exception.format_stacktrace_entry(hd(Macro.Env.stacktrace(env)))}]"
    quote do: :elixir_debug.print(unquote(header), unquote(steps(code)), unquote(options))
  end

  # Code that gives `{source, value}` for each step, the last one first.
  defp steps({:|>, _, [left, right]}) do
    quote do
      [{_, value} | _] = earlier = unquote(piped_steps(left))
      [{unquote("\e[2m|> \e[0m" <> Macro.to_string(right)), value |> unquote(right)} | earlier]
    end
  end

  defp steps({operator, _, [left, right]} = code) when operator in [:&&, :||, :and, :or] do
    quote do
      [{_, value} | _] = earlier = unquote(steps(left))
      [{unquote("\e[0m" <> Macro.to_string(code)), unquote(operator)(value, unquote(right))} | earlier]
    end
  end

  defp steps(code), do: [{Macro.to_string(code), code}]

  defp piped_steps({:|>, _, _} = code), do: steps(code)
  defp piped_steps(code), do: [{Macro.to_string(code), code}]

  def print(header, [{_, result} | _] = steps, options) do
    {location?, options} = Keyword.pop(options, :print_location, true)

    lines =
      for {source, value} <- :lists.reverse(steps),
          do: "#{source}\e[2m #=>\e[0m #{inspect(value, options ++ [pretty: true])}\n"

    # Elixir writes these styles also when the output is no terminal.
    IO.write([if(location?, do: "\e[36m\e[3m#{header}\e[0m\n\e[0m", else: ""), lines, "\n\e[0m"])
    result
  end
end
