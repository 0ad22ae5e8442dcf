# Raft leader election. One timer is the heartbeat for a leader and the election timeout otherwise.
defmodule Raft do
  use GenServer
  use MABEAM.Lab, id: "raft-election"

  @heartbeat_ms 50
  @election_ms 150..300

  defstruct [:peers, :term, :voted_for, :timer, :votes, role: :follower]

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :raft)

  @impl true
  def init(config) do
    {term, voted_for} = MABEAM.Disk.get(:raft, {0, nil})
    {:ok, reset_timer(%Raft{peers: config.peers, term: term, voted_for: voted_for})}
  end

  @impl true
  def handle_call(:status, _from, state), do: {:reply, {state.role, state.term}, state}

  @impl true
  def handle_cast({_type, term, from}, state) when term < state.term do
    send_to(state, [from], :outdated)
    {:noreply, state}
  end

  def handle_cast({type, term, from}, state) do
    {:noreply, state |> adopt_term(term) |> handle(type, from)}
  end

  @impl true
  def handle_info({:timeout, timer}, state) when timer != state.timer, do: {:noreply, state}
  def handle_info({:timeout, _timer}, %{role: :leader} = state), do: {:noreply, lead(state)}

  def handle_info({:timeout, _timer}, state) do
    state = persist(%{state | term: state.term + 1, voted_for: node()})
    send_to(state, state.peers, :request_vote)
    {:noreply, reset_timer(%{state | role: :candidate, votes: MapSet.new([node()])})}
  end

  defp adopt_term(%{term: term} = state, term), do: state

  defp adopt_term(state, term) do
    follower = persist(%{state | role: :follower, term: term, voted_for: nil})
    if state.role == :leader, do: reset_timer(follower), else: follower
  end

  defp handle(state, :heartbeat, _from), do: reset_timer(%{state | role: :follower})

  defp handle(state, :request_vote, from) when state.voted_for in [nil, from] do
    state = persist(%{state | voted_for: from})
    send_to(state, [from], :vote)
    reset_timer(state)
  end

  defp handle(%{role: :candidate} = state, :vote, from) do
    state = %{state | votes: MapSet.put(state.votes, from)}
    if MapSet.size(state.votes) * 2 > length(state.peers) + 1, do: lead(state), else: state
  end

  defp handle(state, _type, _from), do: state

  defp lead(state) do
    send_to(state, state.peers, :heartbeat)
    reset_timer(%{state | role: :leader})
  end

  defp send_to(state, nodes, type), do: GenServer.abcast(nodes, :raft, {type, state.term, node()})

  defp persist(state) do
    MABEAM.Disk.put(:raft, {state.term, state.voted_for})
    state
  end

  defp reset_timer(state) do
    timer = make_ref()
    delay_ms = if state.role == :leader, do: @heartbeat_ms, else: Enum.random(@election_ms)
    Process.send_after(self(), {:timeout, timer}, delay_ms)
    %{state | timer: timer}
  end
end
