# Contract net: a manager announces one task after another, and awards each to the cheapest bidder.
# Try it: kill the busy bidder. Its task is announced again when the deadline has passed.
defmodule Manager do
  use MABEAM.Agent, title: "Contract net", count: 1, every_ms: 500

  def init(_agent), do: %{task: 1, phase: :idle, bids: %{}, winner: nil, deadline_ms: 0}

  def step(%{phase: :bidding} = state, _agent) when map_size(state.bids) > 0 do
    {winner, price} = Enum.min_by(state.bids, fn {_bidder, price} -> price end)
    IO.puts("Task #{state.task} goes to #{winner} for #{price}.")
    send_to(winner, {:award, state.task})
    %{state | phase: :waiting, winner: winner, deadline_ms: now_ms() + 3_000}
  end

  def step(state, _agent) do
    if state.phase == :waiting and now_ms() < state.deadline_ms do
      state
    else
      send_to(agents(Bidder), {:announce, state.task})
      %{state | phase: :bidding, bids: %{}, winner: nil}
    end
  end

  def handle_message({:bid, task, price}, %{task: task} = state, agent), do: put_in(state.bids[agent.from], price)
  def handle_message({:done, task}, %{task: task} = state, _agent), do: %{state | task: task + 1, phase: :idle, winner: nil}
  def handle_message(_late, state, _agent), do: state

  def fields(state), do: [task: state.task, phase: state.phase, winner: state.winner]
end

defmodule Bidder do
  use MABEAM.Agent, count: 5

  def init(_agent), do: %{busy: false, done: 0, price: 0}

  # The work is a timer, which is lost when the agent crashes.
  def handle_start(state, _agent), do: %{state | busy: false}

  def handle_message({:announce, task}, state, agent) do
    price = Enum.random(10..99)
    send_to(agent.from, {:bid, task, price})
    %{state | price: price}
  end

  def handle_message({:award, task}, state, agent) do
    Process.send_after(self(), {:finished, task, agent.from}, 2_000)
    %{state | busy: true}
  end

  def handle_message({:finished, task, manager}, state, _agent) do
    send_to(manager, {:done, task})
    %{state | done: state.done + 1, busy: false}
  end
end
