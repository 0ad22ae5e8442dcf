# The traders of docs/tutorial-agents.md, who keep the sum of their coins through crashes and partitions.
# Both partners keep the running totals of what each has given the other, repeat them, and believe the larger.
defmodule Trader do
  use MABEAM.Agent, title: "Repaired traders", count: 10, every_ms: 500

  # An account is {coins given to that peer, coins received from it}.
  def init(_agent), do: %{accounts: %{}}

  def step(state, agent) do
    state = if coins(state) > 0 and now_ms() < 20_000, do: give(state, Enum.random(agent.peers)), else: state
    for {peer, {given, received}} <- state.accounts, do: send_to(peer, {:totals, given, received})
    state
  end

  # What the sender has given is what this trader has received, and the reverse.
  def handle_message({:totals, their_given, their_received}, state, agent) do
    {given, received} = account(state, agent.from)
    put_in(state.accounts[agent.from], {max(given, their_received), max(received, their_given)})
  end

  def fields(state), do: [coins: coins(state)]

  defp give(state, peer) do
    {given, received} = account(state, peer)
    put_in(state.accounts[peer], {given + 1, received})
  end

  defp account(state, peer), do: Map.get(state.accounts, peer, {0, 0})

  defp coins(state), do: 5 + Enum.sum(for {_peer, {given, received}} <- state.accounts, do: received - given)

  @invariant from_ms: 21_000, healthy_for_ms: 2_000
  def invariant_coins_are_kept(states) do
    sum = Enum.sum(for {_name, state} <- states, do: coins(state))
    expected = 5 * map_size(states)
    if sum == expected, do: :ok, else: {:error, "they have #{sum} coins instead of #{expected}"}
  end
end
