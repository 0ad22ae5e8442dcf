attempt = fn call ->
  try do
    IO.inspect(call.())
  rescue
    error -> IO.inspect(error.__struct__)
  end
end

for set <- [:sets, :ordsets, :gb_sets] do
  [a, b] = [set.from_list([3, 1, 2, 3]), set.from_list([2, 5])]

  sets = [
    set.union(a, b),
    set.union([a, b]),
    set.intersection([a, b]),
    set.subtract(a, b),
    set.add_element(0, b)
  ]

  sets = sets ++ [set.del_element(9, a), set.filter(&(&1 > 1), a), set.map(&rem(&1, 2), a)]
  IO.inspect(for one <- sets, do: Enum.sort(set.to_list(one)))
  IO.inspect({set.is_subset(b, a), set.is_disjoint(a, b), set.is_element(1.0, a), set.size(a), set.is_set(1)})
  IO.inspect({set.is_empty(set.new()), set.fold(&+/2, 0, a), set.is_equal(a, set.from_list([1, 2, 3]))})
end

for dict <- [:orddict, :dict] do
  a = dict.from_list(b: 1, a: 2, b: 3)
  all = [a, dict.store(:c, 1, a), dict.erase(:a, a), dict.update_counter(:b, 2, a), dict.append(:l, 1, a)]

  all =
    all ++ [dict.merge(fn _, x, y -> x - y end, a, dict.from_list(a: 9, z: 0)), dict.update(:a, &(-&1), a)]

  IO.inspect(for one <- all, do: Enum.sort(dict.to_list(one)))
  IO.inspect({dict.find(:a, a), dict.find(:z, a), dict.take(:z, a), dict.is_key(:b, a)})
  attempt.(fn -> dict.fetch(:z, a) end)
end

keys = for n <- 1..300, do: rem(n * 7919, 307)
tree = Enum.reduce(keys, :gb_trees.empty(), &:gb_trees.insert(&1, -&1, &2))
tree = Enum.reduce(Enum.drop(keys, 12), :gb_trees.enter(50.5, :half, tree), &:gb_trees.delete/2)
IO.inspect({:gb_trees.size(tree), :gb_trees.keys(tree), :gb_trees.smallest(tree), :gb_trees.largest(tree)})
IO.inspect({:gb_trees.smaller(50.5, tree), :gb_trees.larger(50.5, tree), :gb_trees.larger(999, tree)})

walk =
  &Enum.to_list(
    Stream.unfold(&1, fn at -> with {k, _, at} <- :gb_trees.next(at), do: {k, at}, else: (_ -> nil) end)
  )

IO.inspect({walk.(:gb_trees.iterator_from(150, tree)), walk.(:gb_trees.iterator(tree, :reversed))})
attempt.(fn -> :gb_trees.insert(50.5, 1, tree) end)
attempt.(fn -> :gb_trees.update(:none, 1, tree) end)
attempt.(fn -> :gb_sets.take_smallest(:gb_sets.new()) end)
{first, rest} = :gb_sets.take_smallest(:gb_sets.from_list([{2, :a}, {1.5, :b}, {1, :c}]))
IO.inspect({first, :gb_sets.smallest(rest), :gb_sets.larger({0, 0}, rest)})

array = :array.set(4, :x, :array.from_list([1, 0, 3], 0))

IO.inspect(
  {:array.to_list(array), :array.sparse_to_orddict(array), :array.get(99, array), :array.size(array)}
)

IO.inspect(:array.to_orddict(:array.resize(:array.reset(4, :array.sparse_map(&{&1, &2}, array)))))
IO.inspect({:array.foldr(&[&1, &2 | &3], [], array), :array.to_list(:array.from_orddict([{2, :b}], nil))})

IO.inspect(
  {:array.to_list(:array.new(2, default: 7)), :array.is_fix(:array.new([{:size, 1}, {:fixed, false}]))}
)

attempt.(fn -> :array.get(2, :array.new(2)) end)
attempt.(fn -> :array.set(-1, 0, array) end)
attempt.(fn -> :array.new(:wrong) end)

queue = :queue.from_list([1, 2, 3, 2, 1])
queues = [:queue.delete_r(2, queue), :queue.delete_with(&(&1 > 1), queue), :queue.liat(queue)]
IO.inspect(Enum.map([:queue.filtermap(&(&1 > 1 and {true, -&1}), queue) | queues], &:queue.to_list/1))

IO.inspect(
  {:lists.usort(&>=/2, [1, 3, 1, 2]), :lists.zip([1], [2, 3], {:pad, {0, 0}}), :lists.umerge([[1, 2], [2]])}
)

IO.inspect(:maps.fold(&[&1, &2 | &3], [], :maps.iterator(%{1 => :a, 2 => :b}, :reversed)))
list = [:a, {:b, [1]}, {:b, 2}, {:c, 1, 2}, "x"]

IO.inspect(
  {Enum.sort(:proplists.to_map(list)), :proplists.append_values(:b, list), :proplists.split(list, [:b, :z])}
)

graph = :digraph.new([:acyclic])
for vertex <- ~w(a b c d e)a, do: :digraph.add_vertex(graph, vertex)

IO.inspect(
  for {from, to} <- [a: :b, b: :c, a: :d, c: :d, d: :d, c: :a, a: :z], do: :digraph.add_edge(graph, from, to)
)

IO.inspect(
  {:digraph_utils.topsort(graph) -- [:e], :digraph.get_short_path(graph, :a, :d),
   :digraph.get_path(graph, :d, :a)}
)

IO.inspect({:digraph.out_neighbours(graph, :a), Enum.sort(:digraph_utils.reaching([:c], graph))})
:digraph.del_vertex(graph, :b)
IO.inspect({:digraph.no_edges(graph), Enum.sort(Enum.map(:digraph_utils.components(graph), &Enum.sort/1))})
ring = :digraph.new()
for vertex <- 1..4, do: :digraph.add_vertex(ring, vertex)
for {from, to} <- [{1, 2}, {2, 3}, {3, 1}, {3, 4}], do: :digraph.add_edge(ring, from, to)
IO.inspect({:digraph_utils.topsort(ring), :digraph.get_cycle(ring, 2), :digraph.get_cycle(ring, 4)})
IO.inspect(Enum.map(:digraph_utils.cyclic_strong_components(ring), &Enum.sort/1))
