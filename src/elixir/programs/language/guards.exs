defmodule Classify do
  @weekend [:saturday, :sunday]
  @adult 18..120
  @limit 3
  defguard is_leap(year) when rem(year, 4) == 0 and (rem(year, 100) != 0 or rem(year, 400) == 0)
  defguardp is_short(list) when length(list) <= @limit

  def of(day) when day in @weekend, do: :weekend
  def of(%{age: age}) when age in @adult, do: :adult
  def of(person) when person.name == "root" when map_size(person) == 0, do: :special
  def of(@limit), do: :limit
  def of(list) when is_short(list), do: :short
  def of(year) when is_leap(year), do: :leap
  def of(tuple) when elem(tuple, 1) > 0 and not is_atom(elem(tuple, 1)), do: :positive
  def of(text) when binary_part(text, 0, 1) == "#", do: :comment
  def of(fun) when is_function(fun, 2), do: :operator
  def of(_other), do: :unknown

  def pad(text, width \\ @limit, filler \\ "."), do: String.pad_leading(text, width, filler)
end

inputs = [:sunday, %{age: 30}, %{age: 30.0}, %{name: "root"}, %{}, 3, [1], [1 | 2], 2000, 1900, {0, 1}, {0}, "#a", "", &max/2]
IO.inspect(Enum.map(inputs, &Classify.of/1))
IO.inspect({Classify.pad("a"), Classify.pad("a", 2), Classify.pad("a", 4, "xy")})
