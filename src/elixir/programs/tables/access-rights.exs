try_it = fn action ->
  try do
    action.()
  rescue
    ArgumentError -> :refused
  end
end

for access <- [:private, :protected, :public] do
  table = :ets.new(:notes, [access])
  :ets.insert(table, {:note, access})

  task = Task.async(fn -> {try_it.(fn -> :ets.lookup(table, :note) end), try_it.(fn -> :ets.insert(table, {:more}) end)} end)
  IO.inspect({Task.await(task), :ets.info(table, :size), :ets.info(table, :protection)})
end
