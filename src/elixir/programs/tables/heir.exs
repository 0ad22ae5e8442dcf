# The keeper gets the table back when a worker crashes, and hands it to the next one.
table = :ets.new(:totals, [:named_table, {:heir, self(), :returned}])

for round <- 1..3 do
  {worker, _ref} =
    spawn_monitor(fn ->
      receive do
        {:"ETS-TRANSFER", name, _from, amount} -> exit({:total, :ets.update_counter(name, :sum, amount, {:sum, 0})})
      end
    end)

  :ets.give_away(table, worker, round * 10)

  for _ <- 1..2 do
    receive do
      {:"ETS-TRANSFER", name, ^worker, data} -> IO.inspect({name, data, :ets.info(name, :owner) == self()})
      {:DOWN, _, _, _, reason} -> IO.inspect(reason)
    end
  end
end

:ets.setopts(table, {:heir, :none})
{worker, ref} = spawn_monitor(fn -> receive do: (_ -> :ok) end)
:ets.give_away(table, worker, nil)
receive do: ({:DOWN, ^ref, _, _, _} -> IO.inspect(:ets.info(table)))
