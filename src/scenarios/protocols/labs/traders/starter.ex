# A trader that sends each gift once. The platform saves its state. You will need:
#
#   send_to(name, message)      sends to another agent, at most once
#   agent.name, agent.peers     this trader, and the other three
#   agent.from                  the sender of the message
defmodule Trader do
  use MABEAM.Agent, every_ms: 250
  use MABEAM.Lab, id: "traders"

  def init(_agent), do: %{coins: 100}

  def step(state, _agent) do
    # Your task: make up for what was lost or forgotten.
    state
  end

  def handle_message({:give, id, recipient, amount}, state, agent) do
    # Your task: this order may be a repetition, and the coins may never arrive.
    send_to(recipient, {:coins, amount})
    send_to(agent.from, {:done, id})
    %{state | coins: state.coins - amount}
  end

  def handle_message({:coins, amount}, state, _agent), do: %{state | coins: state.coins + amount}

  def handle_message(:balance, state, agent) do
    send_to(agent.from, {:balance, state.coins})
    state
  end

  # What the picture of a failing run shows.
  def fields(state), do: [coins: state.coins]
end
