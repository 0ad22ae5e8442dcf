:ets.new(:hits, [:named_table, :public, write_concurrency: true])
allow? = fn client -> :ets.update_counter(:hits, client, {2, 1}, {client, 0}) <= 5 end

1..30
|> Enum.map(fn request -> Task.async(fn -> {rem(request, 2), allow?.({:client, rem(request, 2)})} end) end)
|> Task.await_many()
|> Enum.frequencies()
|> IO.inspect()

IO.inspect(Enum.sort(:ets.tab2list(:hits)))
IO.inspect(for _ <- 1..5, do: :ets.update_counter(:hits, :round_robin, {2, 1, 2, 0}, {:round_robin, -1}))
