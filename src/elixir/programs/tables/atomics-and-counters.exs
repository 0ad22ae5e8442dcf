stats = :counters.new(2, [:write_concurrency])
flag = :atomics.new(1, signed: false)
:persistent_term.put({Stats, :counters}, stats)

winners =
  for id <- 1..10 do
    Task.async(fn ->
      counters = :persistent_term.get({Stats, :counters})
      :counters.add(counters, 1, id)
      :counters.sub(counters, 2, 1)
      :atomics.compare_exchange(flag, 1, 0, id) == :ok
    end)
  end

IO.inspect(Enum.count(Task.await_many(winners), & &1), label: "winners")
IO.inspect({:counters.get(stats, 1), :counters.get(stats, 2), :counters.info(stats).size})
:atomics.put(flag, 1, 0)
IO.inspect({:atomics.sub_get(flag, 1, 1), :atomics.exchange(flag, 1, 7), :atomics.add_get(flag, 1, 1)})
