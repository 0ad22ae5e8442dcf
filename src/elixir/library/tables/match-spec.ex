# `:ets.fun2ms/1`: from the source of a function to a match specification.
defmodule :elixir_match_spec do
  @renamed %{:and => :andalso, :or => :orelse, :!= => :"/=", :=== => :"=:=", :!== => :"=/=", :<= => :"=<"}
  @functions ~w(== < > >= + - * / not abs binary_part bit_size byte_size ceil div floor hd is_atom is_binary is_bitstring
                is_boolean is_float is_function is_integer is_list is_map is_number is_pid is_port is_reference is_tuple
                length map_size max min node rem round self tl trunc tuple_size)a
  @not_in_shell ~w(function called with real fun should be transformed with parse_transform or called with a fun
                   generated in the shell)a

  # Returns quoted code. As on the BEAM, it works only in the shell (no module), and otherwise exits with OTP's own reason.
  def expand(_fun, module) when module != nil,
    do: quote(do: exit(unquote(Macro.escape({:badarg, {:ets, :fun2ms, @not_in_shell}}))))

  def expand({:fn, _, clauses}, nil) do
    Macro.escape(Enum.flat_map(clauses, &clause/1))
  catch
    {:untranslatable, part} ->
      text = "Error: #{Macro.to_string(part)} cannot be translated into a match specification"

      quote do
        IO.puts(unquote(text))
        :erlang.error(:transform_error)
      end
  end

  def expand({:&, _, [body]}, nil) do
    object = {:object, [], nil}
    body = Macro.prewalk(body, fn part -> with {:&, _, [1]} <- part, do: object end)
    expand({:fn, [], [{:->, [], [[object], body]}]}, nil)
  end

  def expand(_other, nil),
    do: quote(do: raise(ArgumentError, "in the simulator, write the fn inside the call of :ets.fun2ms/1"))

  defp clause({:->, _, [[{:when, _, [head, guard]}], body]}),
    do: for(one <- alternatives(guard), do: translate(head, [one], body))

  defp clause({:->, _, [[head], body]}), do: [translate(head, [], body)]
  defp clause({:->, _, [heads, _body]}), do: throw({:untranslatable, heads})

  defp alternatives({:when, _, [first, rest]}), do: [first | alternatives(rest)]
  defp alternatives(guard), do: [guard]

  defp translate(head, guards, body) do
    {pattern, names} = object(head)
    {pattern, Enum.map(guards, &value(&1, names)), Enum.map(statements(body), &value(&1, names))}
  end

  defp statements({:__block__, _, all}), do: all
  defp statements(one), do: [one]

  defp object({:=, _, [{name, _, context}, head]}) when is_atom(context), do: pattern(head, %{name => :"$_"})
  defp object({:=, _, [head, {name, _, context}]}) when is_atom(context), do: pattern(head, %{name => :"$_"})
  defp object(head), do: pattern(head, %{})

  defp pattern({:_, _, context}, names) when is_atom(context), do: {:_, names}

  defp pattern({name, _, context}, names) when is_atom(context) do
    names = Map.put_new(names, name, :"$#{Enum.count(names, &(elem(&1, 1) != :"$_")) + 1}")
    {names[name], names}
  end

  defp pattern({:{}, _, items}, names) do
    {items, names} = pattern(items, names)
    {List.to_tuple(items), names}
  end

  defp pattern({:%{}, _, pairs}, names) do
    {pairs, names} = pattern(pairs, names)
    {Map.new(pairs), names}
  end

  defp pattern({first, second}, names), do: pattern({:{}, [], [first, second]}, names)
  defp pattern([{:|, _, [head, tail]}], names), do: pattern([head | tail], names)

  defp pattern([head | tail], names) do
    {head, names} = pattern(head, names)
    {tail, names} = pattern(tail, names)
    {[head | tail], names}
  end

  defp pattern({:-, _, [number]}, names) when is_number(number), do: {-number, names}
  defp pattern(other, names), do: {literal(other), names}

  defp value({name, _, context} = variable, names) when is_atom(context),
    do: names[name] || throw({:untranslatable, variable})

  defp value({:{}, _, items}, names), do: {List.to_tuple(value(items, names))}
  defp value({first, second}, names), do: {{value(first, names), value(second, names)}}
  defp value({:%{}, _, pairs}, names), do: Map.new(pairs, fn {key, one} -> {value(key, names), value(one, names)} end)
  defp value([{:|, _, [head, tail]}], names), do: value([head | tail], names)
  defp value([head | tail], names), do: [value(head, names) | value(tail, names)]
  defp value({:-, _, [number]}, _names) when is_number(number), do: -number
  defp value({:is_nil, _, [one]}, names), do: {:==, value(one, names), nil}
  defp value({:is_map_key, _, [map, key]}, names), do: {:is_map_key, value(key, names), value(map, names)}
  defp value({:elem, _, [tuple, index]}, names) when is_integer(index), do: {:element, index + 1, value(tuple, names)}

  defp value({:in, _, [one, [_ | _] = choices]}, names) do
    tests = for choice <- choices, do: {:"=:=", value(one, names), value(choice, names)}
    Enum.reduce(tests, &{:orelse, &2, &1})
  end

  defp value({name, _, args}, names) when name in @functions or is_map_key(@renamed, name),
    do: List.to_tuple([Map.get(@renamed, name, name) | value(args, names)])

  defp value(other, _names), do: literal(other)

  defp literal({:__aliases__, _, segments}), do: Module.concat(segments)
  defp literal(call) when is_tuple(call), do: throw({:untranslatable, call})
  defp literal(term), do: term
end
