defmodule Enum do
  def reduce(list, acc, fun) when is_list(list), do: reduce_list(list, acc, fun)
  def reduce(%Range{first: first, last: last, step: step}, acc, fun), do: reduce_range(first, last, step, acc, fun)
  def reduce(%_{} = enumerable, acc, fun), do: reduce_enumerable(enumerable, acc, fun)
  def reduce(%{} = map, acc, fun), do: reduce_list(:maps.to_list(map), acc, fun)
  def reduce(enumerable, acc, fun), do: reduce_enumerable(enumerable, acc, fun)

  defp reduce_list([item | rest], acc, fun), do: reduce_list(rest, fun.(item, acc), fun)
  defp reduce_list([], acc, _fun), do: acc

  defp reduce_range(first, last, step, acc, fun) when (step > 0 and first <= last) or (step < 0 and first >= last),
    do: reduce_range(first + step, last, step, fun.(first, acc), fun)

  defp reduce_range(_first, _last, _step, acc, _fun), do: acc

  defp reduce_enumerable(enumerable, acc, fun),
    do: enumerable |> Enumerable.reduce({:cont, acc}, fn item, acc -> {:cont, fun.(item, acc)} end) |> elem(1)

  def to_list(list) when is_list(list), do: list
  def to_list(enumerable), do: enumerable |> reduce([], &[&1 | &2]) |> :lists.reverse()
  def map(enumerable, fun), do: enumerable |> reduce([], &[fun.(&1) | &2]) |> :lists.reverse()
  def member?(enumerable, item), do: :lists.member(item, to_list(enumerable))
end
