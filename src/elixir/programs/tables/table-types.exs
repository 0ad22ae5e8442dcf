for type <- [:set, :ordered_set, :bag, :duplicate_bag] do
  table = :ets.new(:scores, [type])
  :ets.insert(table, [{"ann", 1}, {"bob", 2}])
  :ets.insert(table, {"ann", 3})
  :ets.insert(table, {"ann", 3})
  IO.inspect({type, :ets.lookup(table, "ann"), :ets.lookup_element(table, "ann", 2), :ets.info(table, :size)})
  IO.inspect({:ets.insert_new(table, [{"cy", 0}, {"bob", 0}]), :ets.member(table, "cy")})
  :ets.delete_object(table, {"ann", 3})
  IO.inspect({:ets.take(table, "ann"), :ets.tab2list(table)})
  :ets.insert(table, [{1, :integer}, {1.0, :float}])
  IO.inspect(:ets.lookup(table, 1))
  :ets.delete_all_objects(table)
  IO.inspect({:ets.first(table), :ets.delete(table), :ets.info(table)})
end
