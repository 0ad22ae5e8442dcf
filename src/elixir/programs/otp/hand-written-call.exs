# A call is an ordinary message, whose tag need not be an alias.
{:ok, agent} = Agent.start_link(fn -> 41 end)
ref = make_ref()
send(agent, {:"$gen_call", {self(), ref}, {:get, &(&1 + 1)}})
receive do: ({^ref, reply} -> IO.inspect(reply))

GenServer.reply({self(), ref}, :by_hand)
receive do: ({^ref, reply} -> IO.inspect(reply))
IO.inspect(:gen_server.call(agent, {:get, & &1}))
