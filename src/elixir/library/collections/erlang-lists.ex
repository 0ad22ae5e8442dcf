defmodule :lists do
  def append(lists), do: foldr(&++/2, [], lists)
  def append(left, right), do: left ++ right
  def subtract(left, right), do: left -- right
  def delete(item, list), do: list -- [item]
  def last([_ | _] = list), do: :elixir.item_at(list, -1, nil)
  def droplast([_ | _] = list), do: Enum.drop(list, -1)
  def nth(position, list) when position in 1..length(list)//1, do: :elixir.item_at(list, position - 1, nil)
  def nthtail(count, list) when count in 0..length(list)//1, do: Enum.drop(list, count)
  def sublist(list, count) when is_list(list) and count >= 0, do: Enum.take(list, count)
  def sublist(list, start, count) when is_list(list) and start >= 1, do: Enum.slice(list, start - 1, count)

  def seq(first, last) when is_integer(first) and is_integer(last) and first - 1 <= last,
    do: seq(first, last, 1)

  def seq(first, last, step) when (last - first + step) * step >= 0, do: Enum.to_list(first..last//step)
  def sum(list) when is_list(list), do: Enum.sum(list)
  def max([_ | _] = list), do: Enum.max(list)
  def min([_ | _] = list), do: Enum.min(list)
  def prefix(prefix, list), do: Enum.take(list, length(prefix)) === prefix
  def suffix(suffix, list), do: Enum.take(list, -length(suffix)) === suffix
  def join(separator, list) when is_list(list), do: Enum.intersperse(list, separator)
  def uniq(list) when is_list(list), do: Enum.uniq(list)
  def usort(list), do: list |> sort() |> without_repeats()
  def enumerate(list), do: Enum.with_index(list, &{&2 + 1, &1})
  def zip(left, right) when length(left) == length(right), do: Enum.zip(left, right)
  def zip3(a, b, c) when length(a) == length(b) and length(b) == length(c), do: Enum.zip([a, b, c])
  def zipwith(fun, left, right) when length(left) == length(right), do: Enum.zip_with(left, right, fun)
  def unzip(list) when is_list(list), do: Enum.unzip(list)
  def merge(lists), do: foldr(&merge/2, [], lists)
  def umerge(left, right), do: without_repeats(merge(left, right))
  def uniq(fun, list) when is_list(list), do: Enum.uniq_by(list, fun)
  def enumerate(first, list), do: enumerate(first, 1, list)
  def enumerate(first, step, list), do: Enum.with_index(list, &{first + &2 * step, &1})
  def flatten(list, tail), do: flatten(list) ++ tail
  def flatlength(list), do: length(flatten(list))
  def concat(things), do: flatmap(&if(is_list(&1), do: &1, else: to_charlist(&1)), things)
  def unzip3(list), do: {map(&elem(&1, 0), list), map(&elem(&1, 1), list), map(&elem(&1, 2), list)}
  def zipwith3(fun, a, b, c), do: map(fn {x, y, z} -> fun.(x, y, z) end, zip3(a, b, c))

  def mapfoldr(fun, acc, list),
    do: with({mapped, acc} <- mapfoldl(fun, acc, reverse(list)), do: {reverse(mapped), acc})

  def keymap(fun, position, list), do: map(&put_elem(&1, position - 1, fun.(elem(&1, position - 1))), list)

  def keymerge(position, left, right),
    do: merge(&(elem(&1, position - 1) <= elem(&2, position - 1)), left, right)

  def ukeysort(position, list), do: position |> keysort(list) |> Enum.dedup_by(&elem(&1, position - 1))
  def merge(left, right), do: merge(&<=/2, left, right)

  defp without_repeats([a, b | rest]) when a == b, do: without_repeats([a | rest])
  defp without_repeats([item | rest]), do: [item | without_repeats(rest)]
  defp without_repeats([]), do: []

  def foldl(fun, acc, [item | rest]), do: foldl(fun, fun.(item, acc), rest)
  def foldl(_fun, acc, []), do: acc
  def foldr(fun, acc, list), do: foldl(fun, acc, reverse(list))
  def map(fun, list) when is_list(list), do: Enum.map(list, fun)
  def flatmap(fun, list) when is_list(list), do: Enum.flat_map(list, fun)
  def foreach(fun, list) when is_list(list), do: Enum.each(list, fun)
  def filter(fun, list) when is_list(list), do: Enum.filter(list, fun)
  def partition(fun, list) when is_list(list), do: Enum.split_with(list, fun)
  def mapfoldl(fun, acc, list) when is_list(list), do: Enum.map_reduce(list, acc, fun)
  def all(fun, list) when is_list(list), do: Enum.all?(list, fun)
  def any(fun, list) when is_list(list), do: Enum.any?(list, fun)
  def search(fun, list) when is_list(list), do: Enum.find_value(list, false, &(fun.(&1) and {:value, &1}))
  def takewhile(fun, list), do: fun |> splitwith(list) |> elem(0)
  def dropwhile(fun, list), do: fun |> splitwith(list) |> elem(1)
  def splitwith(fun, list), do: splitwith(fun, list, [])

  defp splitwith(fun, [item | rest] = list, taken),
    do: if(fun.(item), do: splitwith(fun, rest, [item | taken]), else: {reverse(taken), list})

  defp splitwith(_fun, [], taken), do: {reverse(taken), []}

  def filtermap(fun, list) do
    flatmap(
      fn item ->
        case(fun.(item),
          do: (
            true -> [item]
            false -> []
            {true, value} -> [value]
          )
        )
      end,
      list
    )
  end

  def keymember(key, position, list), do: keyfind(key, position, list) != false

  def keysearch(key, position, list),
    do: if(tuple = keyfind(key, position, list), do: {:value, tuple}, else: false)

  def keydelete(key, position, list), do: keysplice(key, position, list, [], [])

  def keyreplace(key, position, list, tuple) when is_tuple(tuple),
    do: keysplice(key, position, list, [tuple], [])

  def keystore(key, position, list, tuple) when is_tuple(tuple),
    do: keysplice(key, position, list, [tuple], [tuple])

  def keytake(key, position, list),
    do:
      if(tuple = keyfind(key, position, list),
        do: {:value, tuple, keydelete(key, position, list)},
        else: false
      )

  defp keysplice(key, position, [tuple | rest], found, _absent) when elem(tuple, position - 1) == key,
    do: found ++ rest

  defp keysplice(key, position, [item | rest], found, absent),
    do: [item | keysplice(key, position, rest, found, absent)]

  defp keysplice(_key, _position, [], _found, absent), do: absent

  def sort(_in_order?, list) when length(list) < 2, do: list

  def sort(in_order?, list) do
    {left, right} = split(div(length(list), 2), list)
    merge(in_order?, sort(in_order?, left), sort(in_order?, right))
  end

  def merge(in_order?, left, right), do: merge(in_order?, left, right, [])

  defp merge(in_order?, [a | more_left] = left, [b | more_right] = right, done) do
    if in_order?.(a, b),
      do: merge(in_order?, more_left, right, [a | done]),
      else: merge(in_order?, left, more_right, [b | done])
  end

  defp merge(_in_order?, left, right, done), do: reverse(done, if(left == [], do: right, else: left))

  def umerge(lists), do: without_repeats(merge(lists))
  def merge3(a, b, c), do: merge([a, b, c])
  def umerge3(a, b, c), do: umerge([a, b, c])
  def umerge(in_order?, left, right), do: without_ties(merge(in_order?, left, right), in_order?)
  def usort(in_order?, list), do: without_ties(sort(in_order?, list), in_order?)
  def ukeymerge(position, left, right), do: ukeysort(position, left ++ right)
  def zipwith(fun, left, right, how), do: for({a, b} <- zip(left, right, how), do: fun.(a, b))
  def zip(left, right, :fail), do: zip(left, right)
  def zip(left, right, :trim) when is_list(left) and is_list(right), do: Enum.zip(left, right)

  def zip(left, right, {:pad, {a, b}}) do
    padded = &(&1 ++ duplicate(Kernel.max(length(left), length(right)) - length(&1), &2))
    zip(padded.(left, a), padded.(right, b))
  end

  defp without_ties([a, b | rest], in_order?),
    do:
      if(in_order?.(b, a),
        do: without_ties([a | rest], in_order?),
        else: [a | without_ties([b | rest], in_order?)]
      )

  defp without_ties(short, _in_order?), do: short
end
