account = :ets.new(:account, [:public])
:ets.insert(account, {:balance, 0})

deposit = fn ->
  balance = :ets.lookup_element(account, :balance, 2)
  Process.sleep(2)
  :ets.insert(account, {:balance, balance + 10})
end

Task.await_many(for(_ <- 1..3, do: Task.async(fn -> :global.trans({:account, self()}, deposit) end)), 30_000)
IO.inspect(:ets.lookup(account, :balance))

parent = self()
holder = spawn(fn -> send(parent, :global.set_lock({:printer, self()})) && Process.sleep(:infinity) end)
receive do: (locked? -> IO.inspect(locked?))
IO.inspect(:global.trans({:printer, self()}, fn -> :printed end, [node()], 0))
Process.exit(holder, :kill)
IO.inspect(:global.trans({:printer, self()}, fn -> :printed end))
