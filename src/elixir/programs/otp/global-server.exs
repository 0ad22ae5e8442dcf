child = %{id: :leader, start: {Agent, :start_link, [fn -> 0 end, [name: {:global, :leader}]]}}
Supervisor.start_link([child], strategy: :one_for_one)
first = GenServer.whereis({:global, :leader})
IO.inspect(Agent.start(fn -> 1 end, name: {:global, :leader}) == {:error, {:already_started, first}})
Agent.cast({:global, :leader}, &(&1 + 5))
IO.inspect(Agent.get({:global, :leader}, & &1))

Process.exit(first, :kill)
Stream.interval(10) |> Stream.take(1000) |> Enum.find(fn _ -> GenServer.whereis({:global, :leader}) not in [nil, first] end)
IO.inspect({Agent.get({:global, :leader}, & &1), GenServer.whereis({:global, :leader}) == first})
