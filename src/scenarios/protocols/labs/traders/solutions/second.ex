# A running balance and a log, without any step. The lab's repeated order repeats the payment until there is a receipt.
# After each start, a trader asks its partners for their logs until all have answered.
defmodule Merchant do
  use MABEAM.Agent
  use MABEAM.Lab, id: "traders"

  def init(_agent), do: %{coins: 100, log: [], unheard: [], lab: nil}

  def handle_start(state, agent) do
    send(self(), :recover)
    %{state | unheard: agent.peers}
  end

  def handle_message(:recover, state, _agent) do
    send_to(state.unheard, :send_log)
    if state.unheard != [], do: Process.send_after(self(), :recover, 200)
    state
  end

  def handle_message(:send_log, state, agent) do
    send_to(agent.from, {:log, state.log})
    state
  end

  def handle_message({:log, log}, state, agent) do
    state = Enum.reduce(log, state, &book(&2, &1, agent.name))
    %{state | unheard: state.unheard -- [agent.from]}
  end

  def handle_message({:give, id, to, amount}, state, agent) do
    payment = {id, agent.name, to, amount}
    send_to(to, {:pay, payment})
    book(%{state | lab: agent.from}, payment, agent.name)
  end

  def handle_message({:pay, payment}, state, agent) do
    send_to(agent.from, {:receipt, payment})
    book(state, payment, agent.name)
  end

  def handle_message({:receipt, {id, _, _, _} = payment}, state, agent) do
    if state.lab, do: send_to(state.lab, {:done, id})
    book(state, payment, agent.name)
  end

  def handle_message(:balance, state, agent) do
    send_to(agent.from, {:balance, state.coins})
    state
  end

  def fields(state), do: [coins: state.coins]

  defp book(state, {_id, from, to, amount} = payment, me) do
    cond do
      payment in state.log -> state
      me == from -> %{state | coins: state.coins - amount, log: [payment | state.log]}
      me == to -> %{state | coins: state.coins + amount, log: [payment | state.log]}
      true -> state
    end
  end
end
