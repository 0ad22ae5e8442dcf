{:ok, _} = Supervisor.start_link([%{id: :pg, start: {:pg, :start_link, []}}], strategy: :one_for_one)
{ref, []} = :pg.monitor("room")
parent = self()

names =
  Map.new([:ann, :bob, :cy], fn name ->
    pid = spawn(fn -> receive do: (text -> send(parent, {:heard, name, text}) && Process.sleep(:infinity)) end)
    :ok = :pg.join("room", pid)
    {pid, name}
  end)

named = fn pids -> Enum.map(pids, &names[&1]) end
for pid <- :pg.get_members("room"), do: send(pid, "hi")
IO.inspect(Enum.sort(for _ <- 1..3, do: receive(do: ({:heard, name, _} -> name))))

[cy, bob, _ann] = :pg.get_local_members("room")
IO.inspect({:pg.leave("room", bob), :pg.leave("room", bob)})
Process.exit(cy, :kill)
for _ <- 1..5, do: receive(do: ({^ref, change, group, pids} -> IO.inspect({change, group, named.(pids)})))
IO.inspect({named.(:pg.get_members("room")), :pg.which_groups(), :pg.get_members(:nobody), :pg.demonitor(ref)})
