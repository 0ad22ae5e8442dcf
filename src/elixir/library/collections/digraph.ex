# `:digraph` lists its results in another order.
# @difference Data modules

# A graph is three ETS tables: its vertices, its edges, and the edges at each vertex. OTP leaves the order of results open.
defmodule :digraph do
  def new(options \\ []) do
    options -- [:cyclic, :acyclic, :protected, :private] == [] || :erlang.error(:badarg)
    access = if :private in options, do: :private, else: :protected
    ends = :ets.new(:neighbours, [:bag, access])
    :ets.insert(ends, "$v": 0, "$e": 0)
    {:digraph, :ets.new(:vertices, [access]), :ets.new(:edges, [access]), ends, :acyclic not in options}
  end

  def delete({:digraph, vertices, edges, ends, _}), do: Enum.all?([vertices, edges, ends], &:ets.delete/1)

  defp new_name(graph, kind) do
    [{_, count}] = :ets.take(elem(graph, 3), kind)
    :ets.insert(elem(graph, 3), {kind, count + 1})
    [kind | count]
  end

  def add_vertex(graph), do: add_vertex(graph, new_name(graph, :"$v"))
  def add_vertex(graph, vertex, label \\ []), do: :ets.insert(elem(graph, 1), {vertex, label}) && vertex
  def vertex(graph, vertex), do: List.first(:ets.lookup(elem(graph, 1), vertex), false)
  def vertices(graph), do: for({vertex, _} <- :ets.tab2list(elem(graph, 1)), do: vertex)
  def no_vertices(graph), do: :ets.info(elem(graph, 1), :size)

  def del_vertex(graph, vertex),
    do: del_edges(graph, edges(graph, vertex)) and :ets.delete(elem(graph, 1), vertex)

  def del_vertices(graph, vertices), do: Enum.all?(vertices, &del_vertex(graph, &1))

  def add_edge(graph, from, to, label \\ []), do: add_edge(graph, new_name(graph, :"$e"), from, to, label)

  def add_edge({:digraph, _, edges, ends, cyclic?} = graph, name, from, to, label) do
    cond do
      !vertex(graph, from) ->
        {:error, {:bad_vertex, from}}

      !vertex(graph, to) ->
        {:error, {:bad_vertex, to}}

      match?({_, a, b, _} when {a, b} !== {from, to}, edge(graph, name)) ->
        {:error, {:bad_edge, [from, to]}}

      path = not cyclic? && if(from === to, do: [from, to], else: get_path(graph, to, from)) ->
        {:error, {:bad_edge, path}}

      true ->
        :ets.insert(ends, [{{:out, from}, name}, {{:in, to}, name}])
        :ets.insert(edges, {name, from, to, label})
        name
    end
  end

  def edge(graph, name), do: List.first(:ets.lookup(elem(graph, 2), name), false)
  def edges(graph), do: for({name, _, _, _} <- :ets.tab2list(elem(graph, 2)), do: name)
  def edges(graph, vertex), do: out_edges(graph, vertex) ++ in_edges(graph, vertex)
  def no_edges(graph), do: :ets.info(elem(graph, 2), :size)
  def del_edges(graph, names), do: Enum.all?(names, &del_edge(graph, &1))

  def del_edge({:digraph, _, edges, ends, _}, name) do
    for {_, from, to, _} <- :ets.take(edges, name),
        key <- [{:out, from}, {:in, to}],
        do: :ets.delete_object(ends, {key, name})

    true
  end

  def out_edges(graph, vertex), do: for({_, name} <- :ets.lookup(elem(graph, 3), {:out, vertex}), do: name)
  def in_edges(graph, vertex), do: for({_, name} <- :ets.lookup(elem(graph, 3), {:in, vertex}), do: name)
  def out_degree(graph, vertex), do: length(out_edges(graph, vertex))
  def in_degree(graph, vertex), do: length(in_edges(graph, vertex))
  def out_neighbours(graph, vertex), do: far_ends(graph, out_edges(graph, vertex), 2)
  def in_neighbours(graph, vertex), do: far_ends(graph, in_edges(graph, vertex), 1)

  defp far_ends(graph, names, index), do: Enum.reduce(names, [], &[elem(edge(graph, &1), index) | &2])

  def get_path(graph, from, to), do: search(graph, steps(graph, [from]), to, %{from => true}, &(&1 ++ &2))

  def get_short_path(graph, from, to),
    do: search(graph, steps(graph, [from]), to, %{from => true}, &(&2 ++ &1))

  def get_cycle(graph, vertex), do: with([one, one] <- get_path(graph, vertex, vertex), do: [one])
  def get_short_cycle(graph, vertex), do: get_short_path(graph, vertex, vertex)

  defp steps(graph, path), do: for(vertex <- out_neighbours(graph, hd(path)), do: [vertex | path])

  # `order` puts new paths before the pending ones, for depth first, or after them.
  defp search(_graph, [], _to, _seen, _order), do: false
  defp search(_graph, [[to | _] = path | _], to, _seen, _order), do: :lists.reverse(path)

  defp search(graph, [[last | _] = path | pending], to, seen, order) do
    new = if is_map_key(seen, last), do: [], else: steps(graph, path)
    search(graph, order.(new, pending), to, Map.put(seen, last, true), order)
  end
end

defmodule :digraph_utils do
  def postorder(graph),
    do: graph |> trees(:digraph.vertices(graph), :out) |> :lists.append() |> :lists.reverse()

  def topsort(graph), do: is_acyclic(graph) and :lists.reverse(postorder(graph))
  def is_acyclic(graph), do: cyclic_strong_components(graph) == []
  def components(graph), do: trees(graph, :digraph.vertices(graph), :both)
  def strong_components(graph), do: trees(graph, :lists.reverse(postorder(graph)), :in)
  def loop_vertices(graph), do: Enum.filter(:digraph.vertices(graph), &loop?(graph, &1))
  def reachable(vertices, graph), do: :lists.append(trees(graph, vertices, :out))
  def reaching(vertices, graph), do: :lists.append(trees(graph, vertices, :in))

  def reachable_neighbours(vertices, graph),
    do: reachable(Enum.flat_map(vertices, &neighbours(graph, &1, :out)), graph)

  def reaching_neighbours(vertices, graph),
    do: reaching(Enum.flat_map(vertices, &neighbours(graph, &1, :in)), graph)

  def cyclic_strong_components(graph),
    do: Enum.filter(strong_components(graph), &(tl(&1) != [] or loop?(graph, hd(&1))))

  defp loop?(graph, vertex), do: vertex in :digraph.out_neighbours(graph, vertex)

  defp neighbours(graph, vertex, :out), do: :digraph.out_neighbours(graph, vertex)
  defp neighbours(graph, vertex, :in), do: :digraph.in_neighbours(graph, vertex)
  defp neighbours(graph, vertex, :both), do: neighbours(graph, vertex, :in) ++ neighbours(graph, vertex, :out)

  # The trees of a depth-first search. Trees, and the vertices of each, are listed from the last that was finished.
  defp trees(graph, roots, direction) do
    {trees, _} = Enum.map_reduce(roots, %{}, &visit(graph, direction, &1, {[], &2}))
    trees |> Enum.reject(&(&1 == [])) |> :lists.reverse()
  end

  defp visit(_graph, _direction, vertex, {_, seen} = state) when is_map_key(seen, vertex), do: state

  defp visit(graph, direction, vertex, {done, seen}) do
    {done, seen} =
      Enum.reduce(
        neighbours(graph, vertex, direction),
        {done, Map.put(seen, vertex, true)},
        &visit(graph, direction, &1, &2)
      )

    {[vertex | done], seen}
  end
end
