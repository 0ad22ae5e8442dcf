# A set is a map, as in OTP's version 2.
defmodule :sets do
  def new(_options \\ []), do: %{}
  def from_list(list, _options \\ []), do: :maps.from_keys(list, [])
  def to_list(set), do: :maps.keys(set)
  def size(set), do: map_size(set)
  def is_set(term), do: is_map(term)
  def is_empty(set), do: map_size(set) == 0
  def is_equal(left, right), do: size(left) == size(right) and is_subset(left, right)
  def is_element(item, set), do: is_map_key(set, item)
  def add_element(item, set), do: Map.put(set, item, [])
  def del_element(item, set), do: Map.delete(set, item)
  def union(left, right), do: Map.merge(left, right)
  def union(sets), do: :lists.foldl(&union/2, new(), sets)
  def intersection(left, right), do: Map.intersect(left, right)
  def intersection([first | rest]), do: :lists.foldl(&intersection/2, first, rest)
  def subtract(left, right), do: Map.drop(left, to_list(right))
  def is_subset(left, right), do: Enum.all?(to_list(left), &is_element(&1, right))
  def is_disjoint(left, right), do: is_empty(intersection(left, right))
  def fold(fun, acc, set), do: :lists.foldl(fun, acc, to_list(set))
  def filter(fun, set), do: from_list(:lists.filter(fun, to_list(set)))
  def map(fun, set), do: from_list(:lists.map(fun, to_list(set)))
  def filtermap(fun, set), do: from_list(:lists.filtermap(fun, to_list(set)))
end

defmodule :ordsets do
  def new, do: []
  def from_list(list), do: :lists.usort(list)
  def to_list(set), do: set
  def size(set), do: length(set)
  def is_set([a, b | rest]), do: a < b and is_set([b | rest])
  def is_set(term), do: match?([_], term) or term == []
  def is_empty(set), do: set == []
  def is_equal(left, right) when is_list(left) and is_list(right), do: left == right
  def is_element(item, set), do: :lists.any(&(&1 == item), set)
  def add_element(item, set), do: union(set, [item])
  def del_element(item, set), do: subtract(set, [item])
  def union(left, right), do: :lists.umerge(left, right)
  def union(sets), do: :lists.umerge(sets)
  def intersection(left, right), do: subtract(left, subtract(left, right))
  def intersection([first | rest]), do: :lists.foldl(&intersection(&2, &1), first, rest)
  def subtract([a | left], [b | _] = right) when a < b, do: [a | subtract(left, right)]
  def subtract([a | _] = left, [b | right]) when a > b, do: subtract(left, right)
  def subtract([_ | left], [_ | right]), do: subtract(left, right)
  def subtract(left, right) when is_list(left) and is_list(right), do: left
  def is_subset(left, right), do: subtract(left, right) == []
  def is_disjoint(left, right), do: intersection(left, right) == []
  def fold(fun, acc, set), do: :lists.foldl(fun, acc, set)
  def filter(fun, set), do: :lists.filter(fun, set)
  def map(fun, set), do: from_list(:lists.map(fun, set))
  def filtermap(fun, set), do: from_list(:lists.filtermap(fun, set))
end

# A set is a `:gb_trees` tree of its elements.
defmodule :gb_sets do
  def new, do: :gb_trees.empty()
  def empty, do: new()
  def singleton(item), do: add(item, new())
  def from_list(list), do: from_ordset(:lists.usort(list))
  def from_ordset(list), do: :gb_trees.from_orddict(:lists.map(&{&1, []}, list))
  def to_list(set), do: :gb_trees.keys(set)
  def size(set), do: :gb_trees.size(set)
  def balance({_, _} = set), do: set
  def is_set(term), do: match?({size, root} when is_integer(size) and (root == nil or is_tuple(root)), term)
  def is_empty(set), do: size(set) == 0
  def is_equal(left, right), do: to_list(left) == to_list(right)
  def is_member(item, set), do: :gb_trees.is_defined(item, set)
  def is_element(item, set), do: is_member(item, set)
  def insert(item, set), do: :gb_trees.insert(item, [], set)
  def add(item, set), do: if(is_member(item, set), do: set, else: insert(item, set))
  def add_element(item, set), do: add(item, set)
  def delete(item, set), do: :gb_trees.delete(item, set)
  def delete_any(item, set), do: :gb_trees.delete_any(item, set)
  def del_element(item, set), do: delete_any(item, set)
  def smallest(set), do: elem(:gb_trees.smallest(set), 0)
  def largest(set), do: elem(:gb_trees.largest(set), 0)
  def take_smallest(set), do: without_value(:gb_trees.take_smallest(set))
  def take_largest(set), do: without_value(:gb_trees.take_largest(set))
  def smaller(item, set), do: with({found, _} <- :gb_trees.smaller(item, set), do: {:found, found})
  def larger(item, set), do: with({found, _} <- :gb_trees.larger(item, set), do: {:found, found})
  def iterator(set, order \\ :ordered), do: :gb_trees.iterator(set, order)
  def iterator_from(item, set, order \\ :ordered), do: :gb_trees.iterator_from(item, set, order)
  def next(iterator), do: without_value(:gb_trees.next(iterator))
  def union(left, right), do: fold(&add/2, left, right)
  def union(sets), do: :lists.foldl(&union(&2, &1), new(), sets)
  def intersection(left, right), do: filter(&is_member(&1, right), left)
  def intersection([first | rest]), do: :lists.foldl(&intersection(&2, &1), first, rest)
  def subtract(left, right), do: fold(&delete_any/2, left, right)
  def difference(left, right), do: subtract(left, right)
  def is_subset(left, right), do: Enum.all?(to_list(left), &is_member(&1, right))
  def is_disjoint(left, right), do: is_empty(intersection(left, right))
  def fold(fun, acc, set), do: :lists.foldl(fun, acc, to_list(set))
  def filter(fun, set), do: from_ordset(:lists.filter(fun, to_list(set)))
  def map(fun, set), do: from_list(:lists.map(fun, to_list(set)))
  def filtermap(fun, set), do: from_list(:lists.filtermap(fun, to_list(set)))

  defp without_value(result), do: with({item, _, rest} <- result, do: {item, rest})
end
