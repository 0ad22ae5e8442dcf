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
end

# A queue is `{rear, front}`, rebalanced as in OTP, because programs print it.
defmodule :queue do
  def new, do: {[], []}
  def is_queue(term), do: match?({rear, front} when is_list(rear) and is_list(front), term)
  def is_empty(queue), do: len(queue) == 0
  def len({rear, front}), do: length(rear) + length(front)
  def to_list({rear, front}), do: front ++ :lists.reverse(rear)
  def from_list(list), do: reverse(halve(list))
  def reverse({rear, front}), do: {front, rear}
  def member(item, {rear, front}), do: :lists.member(item, rear) or :lists.member(item, front)
  def join(left, {[], []}), do: left
  def join({[], []}, right), do: right

  def join({rear, front}, {later_rear, later_front}),
    do: {later_rear, front ++ :lists.reverse(rear, later_front)}

  def fold(fun, acc, queue), do: :lists.foldl(fun, acc, to_list(queue))
  def any(fun, queue), do: Enum.any?(to_list(queue), fun)
  def all(fun, queue), do: Enum.all?(to_list(queue), fun)
  def delete(item, queue), do: from_list(to_list(queue) -- [item])

  def split(count, queue),
    do: with({left, right} <- :lists.split(count, to_list(queue)), do: {from_list(left), from_list(right)})

  def filter(fun, {rear, front}) do
    kept =
      &Enum.flat_map(&1, fn item ->
        case(fun.(item),
          do: (
            true -> [item]
            false -> []
            items -> items
          )
        )
      end)

    case {kept.(front), rear |> :lists.reverse() |> kept.() |> :lists.reverse()} do
      {front, []} -> from_list(front)
      {[], rear} -> halve(rear)
      {front, rear} -> {rear, front}
    end
  end

  def unquote(:in)(item, {[_] = rear, []}), do: {[item], rear}
  def unquote(:in)(item, {rear, front}) when is_list(rear) and is_list(front), do: {[item | rear], front}
  def in_r(item, queue), do: reverse(:queue.in(item, reverse(queue)))

  def out({[], []} = queue), do: {:empty, queue}
  def out({[item], []}), do: {{:value, item}, {[], []}}

  def out({[newest | rear], []}),
    do: with([item | front] <- :lists.reverse(rear), do: {{:value, item}, {[newest], front}})

  def out({rear, [item]}), do: {{:value, item}, halve(rear)}
  def out({rear, [item | front]}), do: {{:value, item}, {rear, front}}
  def out_r(queue), do: with({result, rest} <- out(reverse(queue)), do: {result, reverse(rest)})

  def peek({_rear, [item | _]}), do: {:value, item}
  def peek(queue), do: elem(out(queue), 0)
  def peek_r(queue), do: peek(reverse(queue))
  def get(queue), do: if(is_empty(queue), do: :erlang.error(:empty), else: elem(peek(queue), 1))
  def get_r(queue), do: get(reverse(queue))
  def drop(queue), do: if(is_empty(queue), do: :erlang.error(:empty), else: elem(out(queue), 1))
  def drop_r(queue), do: reverse(drop(reverse(queue)))
  def head(queue), do: get(queue)
  def last(queue), do: get_r(queue)
  def tail(queue), do: drop(queue)
  def cons(item, queue), do: in_r(item, queue)
  def snoc(queue, item), do: :queue.in(item, queue)

  defp halve([]), do: {[], []}
  defp halve([item]), do: {[], [item]}
  defp halve([newer, older]), do: {[newer], [older]}

  defp halve(rear),
    do: with({rear, front} <- :lists.split(div(length(rear), 2), rear), do: {rear, :lists.reverse(front)})
end
