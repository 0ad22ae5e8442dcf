defmodule Parse do
  def char(allowed), do: fn <<char::utf8, rest::binary>> -> if(char in allowed, do: {char, rest}); "" -> nil end
  def map(parser, fun), do: &with({value, rest} <- parser.(&1), do: {fun.(value), rest})
  def either(parsers), do: fn input -> Enum.find_value(parsers, & &1.(input)) end
  def lazy(make), do: &make.().(&1)
  def sequence([]), do: &{[], &1}
  def sequence([first | others]), do: fn input -> with {value, rest} <- first.(input), do: map(sequence(others), &[value | &1]).(rest) end
  def some(parser), do: sequence([parser, lazy(fn -> many(parser) end)]) |> map(fn [first, rest] -> [first | rest] end)
  def many(parser), do: either([some(parser), sequence([])])

  def value, do: either([some(char(?0..?9)) |> map(&List.to_integer/1), some(char(?a..?z)) |> map(&List.to_atom/1), lazy(&list/0)])

  defp list do
    item = sequence([value(), many(char(~c", "))]) |> map(&hd/1)
    sequence([char(~c"["), many(item), char(~c"]")]) |> map(&Enum.at(&1, 1))
  end
end

for input <- ["[1, [two, 33], []] rest", "[1, 2", "abc1"], do: IO.inspect(Parse.value().(input))
