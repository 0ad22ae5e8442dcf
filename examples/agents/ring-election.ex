# Leader election in a ring (Chang and Roberts). Each
# agent passes on only the ids above its own. The one
# that gets its own id back is the leader.
defmodule Candidate do
  use MABEAM.Agent,
    title: "Ring election",
    count: :candidates,
    parameters: [candidates: 8],
    network: :ring,
    results: [all_know_the_leader: &all_know?/1]

  def init(agent) do
    # The ids all differ, and are in no useful order.
    id = rem(agent.index * 89 + 17, 211)
    %{role: :candidate, id: id, leader: nil}
  end

  def handle_start(%{leader: nil} = state, agent) do
    send_to(next(agent), {:elect, state.id})
    state
  end

  def handle_start(state, _agent), do: state

  def handle_message({:elect, id}, state, agent)
      when id > state.id do
    send_to(next(agent), {:elect, id})
    role = if state.leader, do: :follower, else: :beaten
    %{state | role: role}
  end

  def handle_message({:elect, id}, state, agent)
      when id == state.id do
    send_to(next(agent), {:elected, id})
    %{state | role: :leader, leader: id}
  end

  def handle_message({:elected, id}, state, agent)
      when id != state.id do
    send_to(next(agent), {:elected, id})
    %{state | role: :follower, leader: id}
  end

  # A lower id ends here, and so does the news once it
  # is back at the leader.
  def handle_message(_other, state, _agent), do: state

  def invariant_at_most_one_leader(states) do
    roles = for {_name, s} <- states, do: s.role
    Enum.count(roles, &(&1 == :leader)) <= 1
  end

  defp all_know?(states),
    do: Enum.all?(states, fn {_, s} -> s.leader end)

  # The neighbours are the previous and the next agent.
  defp next(agent), do: List.last(agent.neighbours)
end
