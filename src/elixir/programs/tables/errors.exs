table = :ets.new(:stock, [:named_table])
:ets.insert(table, {:pen, 1, "blue"})

for attempt <- [
      fn -> :ets.lookup(:missing, 1) end,
      fn -> :ets.new(:stock, [:named_table]) end,
      fn -> :ets.new(:other, [:sorted]) end,
      fn -> :ets.insert(table, [{:ink, 1}, :pad]) end,
      fn -> :ets.lookup_element(table, :ink, 2) end,
      fn -> :ets.update_counter(table, :pen, [{2, 5}, {3, 1}]) end,
      fn -> :ets.update_element(table, :pen, {1, :pencil}) end,
      fn -> :ets.next(table, :ink) end,
      fn -> :ets.select(table, [{:_, [], [:"$1"]}]) end,
      fn -> :ets.select_replace(table, [{{:"$1", :_, :_}, [], [{{:other, :"$1"}}]}]) end,
      fn -> :persistent_term.get(:missing) end,
      fn -> :counters.get(:counters.new(2, []), 3) end
    ] do
  try do
    attempt.()
  rescue
    error in ArgumentError -> IO.write(Exception.message(error))
  end
end

IO.inspect(:ets.tab2list(table), label: "unchanged")
