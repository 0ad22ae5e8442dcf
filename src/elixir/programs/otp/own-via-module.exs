defmodule Names do
  def register_name(name, pid),
    do: Agent.get_and_update(Names, &if(Map.has_key?(&1, name), do: {:no, &1}, else: {:yes, Map.put(&1, name, pid)}))

  def unregister_name(name), do: Agent.update(Names, &Map.delete(&1, name))
  def whereis_name(name), do: Agent.get(Names, &Map.get(&1, name, :undefined))
  def send(name, message), do: Kernel.send(whereis_name(name), message)
end

Agent.start_link(fn -> %{} end, name: Names)
name = {:via, Names, "counter"}
IO.inspect(Agent.start(fn -> exit(:no_luck) end, name: name))
{:ok, pid} = Agent.start(fn -> 1 end, name: name)
Agent.cast(name, &(&1 + 1))
IO.inspect({Agent.get(name, & &1), Agent.start(fn -> 0 end, name: name) == {:error, {:already_started, pid}}})

{:ok, supervisor} = Supervisor.start_link([], strategy: :one_for_one, name: {:via, Names, "tree"})
IO.inspect({Names.whereis_name("tree") == supervisor, Supervisor.which_children({:via, Names, "tree"})})
