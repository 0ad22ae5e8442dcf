{:ok, bucket} = Agent.start_link(Map, :new, [[{"milk", 1}]], name: :bucket)
IO.inspect(Agent.update(:bucket, Map, :put, ["eggs", 12]))
IO.inspect(Agent.get_and_update(bucket, &Map.pop(&1, "milk")))
Agent.cast(bucket, &Map.put(&1, "sold", 0))

1..20
|> Enum.map(fn n -> Task.async(fn -> Agent.update(bucket, &Map.update!(&1, "sold", fn sold -> sold + n end)) end) end)
|> Task.await_many()

IO.inspect(Agent.get(bucket, & &1))
IO.inspect({Agent.stop(bucket), Process.alive?(bucket)})
