shop = %{"orders" => [%{"id" => 1, "items" => [pen: 2, ink: 1]}, %{"id" => 2, "items" => [pen: 5]}], "open" => {true, 9}}
IO.inspect(get_in(shop, ["orders", Access.all(), "items", :pen]))
IO.inspect(update_in(shop, ["orders", Access.filter(&(&1["id"] == 2)), "items", :ink], &((&1 || 0) + 1)))
IO.inspect(pop_in(shop, ["orders", Access.at(0), "items", :pen]) |> elem(0))
IO.inspect(get_and_update_in(shop, ["open", Access.elem(1)], &{&1, &1 + 1}) |> elem(1) |> Map.take(["open"]))
IO.inspect(put_in(%{}, Enum.map(~w(a b c), &Access.key(&1, %{})), 1))
IO.inspect(shop["missing"]["deeper"])

merge = fn merge, left, right ->
  Map.merge(left, right, fn _, a, b -> if is_map(a) and is_map(b), do: merge.(merge, a, b), else: b end)
end

IO.inspect(merge.(merge, %{1 => %{2 => :a, 3 => :b}}, %{1 => %{3 => :c}, 1.0 => :d}))
