# Values of `:array`, `:dict`, `:gb_trees` and `:gb_sets`, and iterators, print in other forms.
# @difference Data modules

# A weight-balanced tree. Each subtree is `{size, {key, value, smaller, larger}}` or `{0, nil}`.
defmodule :gb_trees do
  @empty {0, nil}

  def empty, do: @empty
  def size({size, _}) when is_integer(size), do: size
  def is_empty(tree), do: tree == @empty
  def balance({_, _} = tree), do: tree

  def lookup(_key, @empty), do: :none
  def lookup(key, {_, {own, _, left, _}}) when key < own, do: lookup(key, left)
  def lookup(key, {_, {own, _, _, right}}) when key > own, do: lookup(key, right)
  def lookup(_key, {_, {_, value, _, _}}), do: {:value, value}

  def is_defined(key, tree), do: lookup(key, tree) != :none
  def get(key, tree), do: found(lookup(key, tree))
  defp found({:value, value}), do: value

  def enter(key, value, @empty), do: branch(key, value, @empty, @empty)
  def enter(key, value, {_, {k, v, l, r}}) when key < k, do: balanced(k, v, enter(key, value, l), r)
  def enter(key, value, {_, {k, v, l, r}}) when key > k, do: balanced(k, v, l, enter(key, value, r))
  def enter(key, value, {_, {_, _, l, r}}), do: branch(key, value, l, r)

  def insert(key, value, tree),
    do: if(is_defined(key, tree), do: :erlang.error({:key_exists, key}), else: enter(key, value, tree))

  def update(key, value, tree), do: with(_old <- get(key, tree), do: enter(key, value, tree))

  def delete(key, {_, {k, v, l, r}}) when key < k, do: balanced(k, v, delete(key, l), r)
  def delete(key, {_, {k, v, l, r}}) when key > k, do: balanced(k, v, l, delete(key, r))
  def delete(_key, {_, {_, _, l, @empty}}), do: l
  def delete(_key, {_, {_, _, l, r}}), do: with({k, v, r} <- take_smallest(r), do: balanced(k, v, l, r))

  def delete_any(key, tree), do: if(is_defined(key, tree), do: delete(key, tree), else: tree)
  def take(key, tree), do: {get(key, tree), delete(key, tree)}
  def take_any(key, tree), do: if(is_defined(key, tree), do: take(key, tree), else: :error)

  def smallest({_, {key, value, left, _}}), do: if(left == @empty, do: {key, value}, else: smallest(left))
  def largest({_, {key, value, _, right}}), do: if(right == @empty, do: {key, value}, else: largest(right))
  def take_smallest(tree), do: with({key, value} <- smallest(tree), do: {key, value, delete(key, tree)})
  def take_largest(tree), do: with({key, value} <- largest(tree), do: {key, value, delete(key, tree)})
  def smaller(key, tree), do: beyond(key, next(iterator_from(key, tree, :reversed)))
  def larger(key, tree), do: beyond(key, next(iterator_from(key, tree, :ordered)))

  defp beyond(key, {own, _, iterator}) when own == key, do: beyond(key, next(iterator))
  defp beyond(_key, step), do: with({key, value, _} <- step, do: {key, value})

  def to_list(tree), do: pairs(tree, [])
  def keys(tree), do: for({key, _} <- to_list(tree), do: key)
  def values(tree), do: for({_, value} <- to_list(tree), do: value)
  def map(fun, tree), do: from_orddict(:orddict.map(fun, to_list(tree)))

  def from_orddict(pairs),
    do: :lists.foldl(fn {key, value}, tree -> enter(key, value, tree) end, @empty, pairs)

  defp pairs(@empty, later), do: later
  defp pairs({_, {key, value, left, right}}, later), do: pairs(left, [{key, value} | pairs(right, later)])

  # An iterator holds the entries on the path to the next one, each with the subtree that follows it.
  def iterator(tree, order \\ :ordered), do: {order, descend(tree, order, fn _ -> true end, [])}

  def iterator_from(key, tree, order \\ :ordered),
    do: {order, descend(tree, order, &if(order == :ordered, do: &1 >= key, else: &1 <= key), [])}

  def next({_order, []}), do: :none

  def next({order, [{key, value, after_it} | path]}),
    do: {key, value, {order, descend(after_it, order, fn _ -> true end, path)}}

  defp descend(@empty, _order, _wanted?, path), do: path

  defp descend({_, {key, value, left, right}}, order, wanted?, path) when order in [:ordered, :reversed] do
    {first, last} = if order == :ordered, do: {left, right}, else: {right, left}

    if wanted?.(key),
      do: descend(first, order, wanted?, [{key, value, last} | path]),
      else: descend(last, order, wanted?, path)
  end

  defp branch(key, value, {m, _} = left, {n, _} = right), do: {m + n + 1, {key, value, left, right}}

  defp balanced(k, v, {m, _} = l, {n, {rk, rv, inner, outer}}) when n + 1 > 3 * (m + 1) do
    case inner do
      {size, {ik, iv, a, b}} when size + 1 >= 2 * (elem(outer, 0) + 1) ->
        branch(ik, iv, branch(k, v, l, a), branch(rk, rv, b, outer))

      _ ->
        branch(rk, rv, branch(k, v, l, inner), outer)
    end
  end

  defp balanced(k, v, {m, {lk, lv, outer, inner}}, {n, _} = r) when m + 1 > 3 * (n + 1) do
    case inner do
      {size, {ik, iv, a, b}} when size + 1 >= 2 * (elem(outer, 0) + 1) ->
        branch(ik, iv, branch(lk, lv, outer, a), branch(k, v, b, r))

      _ ->
        branch(lk, lv, outer, branch(k, v, inner, r))
    end
  end

  defp balanced(key, value, left, right), do: branch(key, value, left, right)
end

defmodule :orddict do
  def new, do: []
  def from_list(pairs), do: :lists.ukeysort(1, :lists.reverse(pairs))
  def to_list(dict), do: dict
  def size(dict), do: length(dict)
  def is_empty(dict), do: dict == []
  def is_key(key, dict), do: :lists.keymember(key, 1, dict)

  def find(key, dict),
    do: with({_, value} <- :lists.keyfind(key, 1, dict), do: {:ok, value}, else: (_ -> :error))

  def fetch(key, [{own, value} | rest]), do: if(own == key, do: value, else: fetch(key, rest))
  def fetch_keys(dict), do: for({key, _} <- dict, do: key)
  def erase(key, dict), do: :lists.keydelete(key, 1, dict)
  def take(key, dict), do: with({:ok, value} <- find(key, dict), do: {value, erase(key, dict)})
  def store(key, value, dict), do: update(key, fn _ -> value end, value, dict)
  def append(key, value, dict), do: append_list(key, [value], dict)
  def append_list(key, values, dict), do: update(key, &(&1 ++ values), values, dict)
  def update_counter(key, step, dict), do: update(key, &(&1 + step), step, dict)
  def update(key, fun, dict), do: store(key, fun.(fetch(key, dict)), dict)

  def update(key, fun, first, [{own, _} = pair | rest]) when own < key,
    do: [pair | update(key, fun, first, rest)]

  def update(key, fun, _first, [{own, value} | rest]) when own == key, do: [{key, fun.(value)} | rest]
  def update(key, _fun, first, dict) when is_list(dict), do: [{key, first} | dict]

  def fold(fun, acc, dict), do: :lists.foldl(fn {key, value}, acc -> fun.(key, value, acc) end, acc, dict)
  def map(fun, dict), do: :lists.map(fn {key, value} -> {key, fun.(key, value)} end, dict)
  def filter(fun, dict), do: :lists.filter(fn {key, value} -> fun.(key, value) end, dict)

  def merge(fun, left, right),
    do: fold(fn key, value, dict -> update(key, &fun.(key, &1, value), value, dict) end, left, right)
end

defmodule :dict do
  def new, do: {:dict, %{}}
  def from_list(pairs), do: {:dict, :maps.from_list(pairs)}
  def to_list({:dict, map}), do: :maps.to_list(map)
  def size({:dict, map}), do: map_size(map)
  def is_empty(dict), do: size(dict) == 0
  def is_key(key, {:dict, map}), do: is_map_key(map, key)
  def find(key, {:dict, map}), do: Map.fetch(map, key)
  def fetch(key, {:dict, map}), do: Map.get_lazy(map, key, fn -> :erlang.error(:badarg) end)
  def fetch_keys({:dict, map}), do: Map.keys(map)
  def erase(key, {:dict, map}), do: {:dict, Map.delete(map, key)}
  def take(key, dict), do: with({:ok, value} <- find(key, dict), do: {value, erase(key, dict)})
  def store(key, value, {:dict, map}), do: {:dict, Map.put(map, key, value)}
  def append(key, value, dict), do: append_list(key, [value], dict)
  def append_list(key, values, dict), do: update(key, &(&1 ++ values), values, dict)
  def update_counter(key, step, dict), do: update(key, &(&1 + step), step, dict)
  def update(key, fun, dict), do: store(key, fun.(fetch(key, dict)), dict)
  def update(key, fun, first, {:dict, map}), do: {:dict, Map.update(map, key, first, fun)}
  def fold(fun, acc, {:dict, map}), do: :maps.fold(fun, acc, map)
  def map(fun, {:dict, map}), do: {:dict, :maps.map(fun, map)}
  def filter(fun, {:dict, map}), do: {:dict, :maps.filter(fun, map)}
  def merge(fun, {:dict, left}, {:dict, right}), do: {:dict, Map.merge(left, right, fun)}
end

# `{:array, size, fixed?, default, entries}`, where the map of entries leaves out those that have the default.
defmodule :array do
  def new, do: {:array, 0, false, :undefined, %{}}
  def new(options), do: Enum.reduce(List.wrap(options), new(), &option/2)
  def new(size, options) when is_integer(size), do: new([size | List.wrap(options)])

  defp option(size, array) when is_integer(size) and size >= 0, do: fix(resize(size, array))
  defp option({:size, size}, array) when is_integer(size), do: option(size, array)
  defp option(:fixed, array), do: fix(array)
  defp option({:fixed, fixed?}, array) when is_boolean(fixed?), do: put_elem(array, 2, fixed?)
  defp option({:default, default}, array), do: put_elem(array, 3, default)
  defp option(_other, _array), do: :erlang.error(:badarg)

  def is_array(term), do: match?({:array, _, _, _, %{}}, term)
  def size(array), do: field(array, 1)
  def is_fix(array), do: field(array, 2)
  def default(array), do: field(array, 3)
  def fix(array), do: put_elem(array, 2, true)
  def relax(array), do: put_elem(array, 2, false)

  defp field(array, index), do: if(is_array(array), do: elem(array, index), else: :erlang.error(:badarg))

  defguardp is_index(index, size, fixed?)
            when is_integer(index) and index >= 0 and (index < size or not fixed?)

  def get(index, {:array, size, fixed?, default, entries}) when is_index(index, size, fixed?),
    do: Map.get(entries, index, default)

  def get(_index, _array), do: :erlang.error(:badarg)

  def set(index, value, {:array, size, fixed?, default, entries}) when is_index(index, size, fixed?) do
    entries = if value === default, do: Map.delete(entries, index), else: Map.put(entries, index, value)
    {:array, max(size, index + 1), fixed?, default, entries}
  end

  def set(_index, _value, _array), do: :erlang.error(:badarg)

  def reset(index, array), do: put_elem(set(index, default(array), array), 1, size(array))
  def sparse_size(array), do: Enum.max(Map.keys(field(array, 4)), fn -> -1 end) + 1
  def resize(array), do: resize(sparse_size(array), array)

  def resize(size, {:array, old, fixed?, default, entries}) when is_integer(size) and size >= 0,
    do:
      {:array, size, fixed?, default,
       if(size < old, do: Map.filter(entries, &(elem(&1, 0) < size)), else: entries)}

  def resize(_size, _array), do: :erlang.error(:badarg)

  def from_list(list, default \\ :undefined) do
    is_list(list) || :erlang.error(:badarg)
    from_orddict(:lists.enumerate(0, list), default)
  end

  def from_orddict(pairs, default \\ :undefined) do
    Enum.reduce(pairs, new(default: default), fn
      {index, value}, array when index >= elem(array, 1) -> set(index, value, array)
      _, _ -> :erlang.error({:badarg, pairs})
    end)
  end

  def to_list(array), do: for(index <- 0..(size(array) - 1)//1, do: get(index, array))
  def to_orddict(array), do: :lists.enumerate(0, to_list(array))
  def sparse_to_list(array), do: Map.values(field(array, 4))
  def sparse_to_orddict(array), do: Map.to_list(field(array, 4))
  def foldl(fun, acc, array), do: :orddict.fold(fun, acc, to_orddict(array))
  def foldr(fun, acc, array), do: :orddict.fold(fun, acc, :lists.reverse(to_orddict(array)))
  def sparse_foldl(fun, acc, array), do: :orddict.fold(fun, acc, sparse_to_orddict(array))
  def sparse_foldr(fun, acc, array), do: :orddict.fold(fun, acc, :lists.reverse(sparse_to_orddict(array)))
  def map(fun, array), do: foldl(&set(&1, fun.(&1, &2), &3), array, array)
  def sparse_map(fun, array), do: sparse_foldl(&set(&1, fun.(&1, &2), &3), array, array)
end
