board = :ets.new(:board, [:ordered_set, keypos: 2])
for {name, score} <- [ann: 12, bob: 7.5, cy: 30, di: 12, ed: -1], do: :ets.insert(board, {:entry, {score, name}})

top = Stream.iterate(:ets.last(board), &:ets.prev(board, &1)) |> Enum.take(3)
IO.inspect(top, label: "top three")
IO.inspect(:ets.next(board, {10, nil}), label: "first above 10")
IO.inspect(:ets.match(board, {:_, {12, :"$1"}}), label: "tied at 12")
IO.inspect(:ets.foldr(fn {_, {_, name}}, names -> [name | names] end, [], board))

pages = Stream.unfold(:ets.select_reverse(board, [{{:_, :"$1"}, [], [:"$1"]}], 2), fn
  :"$end_of_table" -> nil
  {page, continuation} -> {page, :ets.select_reverse(continuation)}
end)

Enum.each(pages, &IO.inspect(&1, label: "page"))
