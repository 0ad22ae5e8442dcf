# Both partners keep each gift under its id, and keep repeating to each other the gifts between them.
defmodule Trader do
  use MABEAM.Agent, every_ms: 250
  use MABEAM.Lab, id: "traders"

  # A gift is {partner, change of the own balance}. `shared` has the ids that the partner knows too.
  def init(_agent), do: %{gifts: %{}, shared: MapSet.new()}

  def step(state, agent) do
    for peer <- agent.peers do
      send_to(peer, {:gifts, for({id, {^peer, change}} <- state.gifts, do: {id, change})})
    end

    state
  end

  def handle_message({:give, id, recipient, amount}, state, agent) do
    if id in state.shared, do: send_to(agent.from, {:done, id})
    put_in(state.gifts[id], {recipient, -amount})
  end

  def handle_message({:gifts, theirs}, state, agent) do
    learnt = Map.new(theirs, fn {id, change} -> {id, {agent.from, -change}} end)
    %{gifts: Map.merge(state.gifts, learnt), shared: Enum.into(Map.keys(learnt), state.shared)}
  end

  def handle_message(:balance, state, agent) do
    send_to(agent.from, {:balance, coins(state)})
    state
  end

  def fields(state), do: [coins: coins(state)]

  defp coins(state), do: 100 + Enum.sum(for {_id, {_partner, change}} <- state.gifts, do: change)
end
