parent = self()

{owner, ref} =
  spawn_monitor(fn ->
    :ets.new(:sessions, [:named_table, :public])
    send(parent, :ready)
    receive do: (:stop -> :ok)
  end)

receive do: (:ready -> :ets.insert(:sessions, {1, :ann}))
IO.inspect({:ets.info(:sessions, :owner) == owner, :sessions in :ets.all(), :ets.lookup(:ets.whereis(:sessions), 1)})
send(owner, :stop)
receive do: ({:DOWN, ^ref, _, _, _} -> IO.inspect({:ets.whereis(:sessions), :sessions in :ets.all()}))

:ets.new(:sessions, [:named_table])
IO.inspect(:ets.rename(:sessions, :visits))
IO.inspect({:ets.tab2list(:visits), :ets.info(:sessions, :size)})
