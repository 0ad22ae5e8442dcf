code = quote do: total(price * (1 + rate), discount: coupon.value) - fees[:card]
IO.puts(Macro.to_string(code))

{_, names} =
  Macro.prewalk(code, [], fn
    {name, _, context} = node, names when is_atom(context) -> {node, [name | names]}
    node, names -> {node, names}
  end)

IO.inspect(names)

quote(do: (2 * 3 + x) * (10 - 9))
|> Macro.postwalk(fn
  {operator, _, [a, b]} when is_number(a) and is_number(b) -> apply(Kernel, operator, [a, b])
  {:*, _, [other, 1]} -> other
  node -> node
end)
|> Macro.to_string()
|> IO.puts()

[{first, _} | steps] = Macro.unpipe(quote do: list |> Enum.map(&(&1 * 2)) |> Enum.sum())
IO.puts(Macro.to_string(Enum.reduce(steps, first, fn {call, at}, value -> Macro.pipe(value, call, at) end)))
IO.puts(Macro.to_string(Macro.expand_once(quote(do: unless(done, do: work())), __ENV__)))

quote do
  def sign(number) when is_number(number) do
    case number do
      0 -> :zero
      _ -> %{positive: number > 0}
    end
  end
end
|> Macro.to_string()
|> IO.puts()
