# Ten traders give coins to each other at random for 20 s.
# A trader without coins proposes a tax on the rich.
# Try it: crash a node while they trade, and watch the sum.
defmodule Trader do
  use MABEAM.Agent,
    title: "Traders",
    count: 10,
    every_ms: 500,
    variables: [tax: [initial: 0.0, min: 0, max: 1]]

  def init(_agent), do: %{coins: 5}

  def step(state, agent) do
    if state.coins > 0 and now_ms() < 20_000 do
      given = max(1, floor(state.coins * variable(:tax)))
      send_to(Enum.random(agent.peers), {:coins, given})
      if given == state.coins and variable(:tax) == 0,
        do: propose(:tax, 0.25)
      %{state | coins: state.coins - given}
    else
      state
    end
  end

  def handle_message({:coins, given}, state, _agent),
    do: %{state | coins: state.coins + given}

  def handle_message({:decided, outcome}, state, agent) do
    if outcome.accepted?,
      do: IO.puts("#{agent.name} has won the vote: the tax is #{outcome.value}")
    state
  end

  def handle_vote(_ballot, %{coins: coins}, _agent) do
    {if(coins <= 5, do: :accept, else: :reject), "I have #{coins} coins"}
  end

  @invariant from_ms: 21_000, healthy_for_ms: 2_000
  def invariant_coins_are_kept(states) do
    sum = Enum.sum(for {_name, state} <- states, do: state.coins)
    expected = 5 * map_size(states)
    if sum == expected, do: :ok, else: {:error, "they have #{sum} coins instead of #{expected}"}
  end
end
