# Raft leader election. This server starts elections, but nobody votes yet.
defmodule Raft do
  use GenServer
  use MABEAM.Lab, id: "raft-election"

  defstruct [:peers, :timer, role: :follower, term: 0]

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :raft)

  # MABEAM.Disk.put(key, value) and MABEAM.Disk.get(key, default) keep data across a crash.
  # A key is an atom or a string; a value is any term.
  @impl true
  def init(config), do: {:ok, reset_timer(%Raft{peers: config.peers})}

  @impl true
  def handle_call(:status, _from, state), do: {:reply, {state.role, state.term}, state}

  @impl true
  def handle_cast({:request_vote, _term, _from}, state) do
    # Your task: grant votes, count them, and follow a leader's heartbeats.
    {:noreply, state}
  end

  @impl true
  def handle_info({:timeout, timer}, %{timer: timer} = state) do
    term = state.term + 1
    GenServer.abcast(state.peers, :raft, {:request_vote, term, node()})
    {:noreply, reset_timer(%{state | role: :candidate, term: term})}
  end

  def handle_info({:timeout, _earlier_timer}, state), do: {:noreply, state}

  defp reset_timer(state) do
    timer = make_ref()
    Process.send_after(self(), {:timeout, timer}, Enum.random(150..300))
    %{state | timer: timer}
  end
end
