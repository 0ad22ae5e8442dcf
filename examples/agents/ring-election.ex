# Leader election in a ring (Chang and Roberts). Each agent sends its id to the next one, which passes on only ids
# above its own. The agent that gets its own id back has the highest, and announces itself as the leader.
defmodule Candidate do
  use MABEAM.Agent,
    title: "Ring election",
    count: :candidates,
    parameters: [candidates: [initial: 8, min: 2, max: 100]],
    network: :ring,
    results: [all_know_the_leader: &all_know_the_leader?/1]

  # The ids are all different, and in no particular order.
  def init(agent), do: %{role: :candidate, id: rem(agent.index * 37 + 17, 101), leader: nil}

  def handle_start(state, agent) do
    if state.leader == nil, do: send_to(next(agent), {:elect, state.id})
    state
  end

  def handle_message({:elect, id}, state, agent) when id > state.id do
    send_to(next(agent), {:elect, id})
    if state.role == :candidate, do: %{state | role: :beaten}, else: state
  end

  def handle_message({:elect, id}, state, agent) when id == state.id do
    send_to(next(agent), {:elected, id})
    %{state | role: :leader, leader: id}
  end

  def handle_message({:elected, id}, state, agent) when id != state.id do
    send_to(next(agent), {:elected, id})
    %{state | role: :follower, leader: id}
  end

  # A lower id goes no further, and neither does the announcement once it is back at the leader.
  def handle_message(_message, state, _agent), do: state

  def invariant_at_most_one_leader(states), do: Enum.count(states, fn {_, s} -> s.role == :leader end) <= 1

  defp all_know_the_leader?(states), do: Enum.all?(states, fn {_, s} -> s.leader != nil end)

  # In a ring, the neighbours are the previous agent and the next one.
  defp next(agent), do: List.last(agent.neighbours)
end
