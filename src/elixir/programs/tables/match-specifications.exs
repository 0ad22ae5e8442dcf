users = :ets.new(:users, [:ordered_set])

:ets.insert(users, [
  {1, "ann", 34, %{role: :admin, tags: [:a, :b]}},
  {2, "bob", 17, %{role: :guest, tags: []}},
  {3, "cy", 3, %{role: :admin}},
  {4, "di", :unknown, %{}}
])

IO.inspect(:ets.match(users, {:"$2", :"$1", :_, %{role: :admin}}))
IO.inspect(:ets.match_object(users, {:"$1", :_, :"$1", :_}))
IO.inspect(:ets.match(users, {:_, :_, :_, %{tags: [:_ | :"$1"]}}))
adult = {:andalso, {:is_integer, :"$3"}, {:>=, :"$3", 18}}
IO.inspect(:ets.select(users, [{{:_, :"$2", :"$3", :_}, [adult], [{{:adult, :"$2"}}]}, {:_, [], [:other]}]))
IO.inspect(:ets.select(users, [{{:_, :"$2", :"$3", :_}, [], [%{:"$2" => {:+, :"$3", 1}}]}]))
IO.inspect(:ets.select_count(users, [{{:_, :_, :_, :"$1"}, [{:==, {:map_get, :role, :"$1"}, :admin}], [true]}]))

birthday = [{{:"$1", :"$2", :"$3", :"$4"}, [{:is_integer, :"$3"}], [{{:"$1", :"$2", {:+, :"$3", 1}, :"$4"}}]}]
IO.inspect(:ets.select_replace(users, birthday))
IO.inspect(:ets.select_delete(users, [{{:_, :_, :"$1", :_}, [{:<, :"$1", 18}], [true]}]))
IO.inspect(:ets.match_delete(users, {:_, :_, :unknown, :_}))
IO.inspect(:ets.select(users, [{{:"$1", :_, :"$2", :_}, [], [:"$$"]}]), charlists: :as_lists)
