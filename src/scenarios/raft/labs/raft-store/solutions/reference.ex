# A key-value store on Raft. Reads go through the log like appends.
defmodule Store.Machine do
  defstruct lists: %{}, last_seq: %{}

  def run(machine, {:get, key}), do: {{:ok, Map.get(machine.lists, key, [])}, machine}

  def run(machine, {:append, key, value, client, seq}) do
    if seq <= Map.get(machine.last_seq, client, 0) do
      {:ok, machine}
    else
      lists = Map.update(machine.lists, key, [value], &(&1 ++ [value]))
      {:ok, %{machine | lists: lists, last_seq: Map.put(machine.last_seq, client, seq)}}
    end
  end
end

defmodule Store do
  use GenServer
  use MABEAM.Lab, id: "raft-store"

  @heartbeat_ms 50
  @election_ms 150..300

  # The log maps each index, from 1, to {term, request}. Entries up to `commit` are applied.
  # `waiting` has the callers of this leader, by the index of their entry.
  defstruct [
    :peers,
    :term,
    :voted_for,
    :log,
    :timer,
    :votes,
    role: :follower,
    commit: 0,
    next_index: %{},
    match_index: %{},
    waiting: %{},
    machine: %Store.Machine{}
  ]

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :store)

  @impl true
  def init(config) do
    {term, voted_for, log} = MABEAM.Disk.get(:raft, {0, nil, %{}})
    {:ok, reset_timer(%Store{peers: config.peers, term: term, voted_for: voted_for, log: log})}
  end

  @impl true
  def handle_call(request, from, %{role: :leader} = state) do
    index = map_size(state.log) + 1
    state = persist(%{state | log: Map.put(state.log, index, {state.term, request})})
    {:noreply, replicate(%{state | waiting: Map.put(state.waiting, index, from)})}
  end

  def handle_call(_request, _from, state), do: {:reply, {:error, :not_leader}, state}

  @impl true
  def handle_cast({term, from, _message}, state) when term < state.term do
    send_to(state, from, :outdated)
    {:noreply, state}
  end

  def handle_cast({term, from, message}, state) do
    {:noreply, state |> adopt_term(term) |> handle(from, message)}
  end

  @impl true
  def handle_info({:timeout, timer}, state) when timer != state.timer, do: {:noreply, state}
  def handle_info({:timeout, _timer}, %{role: :leader} = state), do: {:noreply, replicate(state)}

  def handle_info({:timeout, _timer}, state) do
    state = persist(%{state | term: state.term + 1, voted_for: node()})
    Enum.each(state.peers, &send_to(state, &1, {:request_vote, last_entry(state)}))
    {:noreply, reset_timer(%{state | role: :candidate, votes: MapSet.new([node()])})}
  end

  defp adopt_term(%{term: term} = state, term), do: state

  defp adopt_term(state, term) do
    follower = persist(%{state | role: :follower, term: term, voted_for: nil, waiting: %{}})
    if state.role == :leader, do: reset_timer(follower), else: follower
  end

  defp handle(state, from, {:request_vote, last}) when state.voted_for in [nil, from] do
    if last >= last_entry(state) do
      state = persist(%{state | voted_for: from})
      send_to(state, from, :vote)
      reset_timer(state)
    else
      state
    end
  end

  defp handle(%{role: :candidate} = state, from, :vote) do
    votes = MapSet.put(state.votes, from)

    if majority?(state, MapSet.size(votes)) do
      next_index = Map.new(state.peers, &{&1, map_size(state.log) + 1})
      replicate(%{state | role: :leader, next_index: next_index, match_index: %{}})
    else
      %{state | votes: votes}
    end
  end

  defp handle(state, from, {:append_entries, prev_index, prev_term, entries, commit}) do
    state = reset_timer(%{state | role: :follower})

    if term_at(state, prev_index) == prev_term do
      state = persist(Enum.reduce(entries, state, &put_entry/2))
      index = prev_index + length(entries)
      send_to(state, from, {:accepted, index})
      commit_up_to(state, min(commit, index))
    else
      # Committed entries match the leader's, so it can resume after them.
      send_to(state, from, {:rejected, state.commit})
      state
    end
  end

  defp handle(%{role: :leader} = state, from, {:accepted, index}) do
    match_index = Map.update(state.match_index, from, index, &max(&1, index))
    next_index = Map.put(state.next_index, from, match_index[from] + 1)
    state = %{state | match_index: match_index, next_index: next_index}
    copies = 1 + Enum.count(match_index, fn {_peer, match} -> match >= index end)

    if majority?(state, copies) and term_at(state, index) == state.term,
      do: commit_up_to(state, index),
      else: state
  end

  defp handle(%{role: :leader} = state, from, {:rejected, index}) do
    # Resending on a repeated rejection would multiply the messages.
    if index + 1 < state.next_index[from] do
      state = put_in(state.next_index[from], index + 1)
      send_entries(state, from)
      state
    else
      state
    end
  end

  defp handle(state, _from, _message), do: state

  # Only a conflict shortens the log; a late message with known entries must not.
  defp put_entry({index, {term, _request} = entry}, state) do
    if term_at(state, index) == term do
      state
    else
      log = Map.drop(state.log, Enum.to_list(index..map_size(state.log)//1))
      %{state | log: Map.put(log, index, entry)}
    end
  end

  defp commit_up_to(state, index) when index <= state.commit, do: state

  defp commit_up_to(state, index) do
    commit = state.commit + 1
    {_term, request} = state.log[commit]
    {result, machine} = Store.Machine.run(state.machine, request)
    {caller, waiting} = Map.pop(state.waiting, commit)
    if caller, do: GenServer.reply(caller, result)
    commit_up_to(%{state | commit: commit, machine: machine, waiting: waiting}, index)
  end

  defp replicate(state) do
    Enum.each(state.peers, &send_entries(state, &1))
    reset_timer(state)
  end

  defp send_entries(state, peer) do
    next = state.next_index[peer]
    entries = for index <- next..map_size(state.log)//1, do: {index, state.log[index]}
    message = {:append_entries, next - 1, term_at(state, next - 1), entries, state.commit}
    send_to(state, peer, message)
  end

  # Tuples compare by term first and then by index, which is Raft's "at least as up to date".
  defp last_entry(state), do: {term_at(state, map_size(state.log)), map_size(state.log)}

  defp term_at(state, index), do: state.log |> Map.get(index, {0, nil}) |> elem(0)

  defp majority?(state, count), do: count * 2 > length(state.peers) + 1

  defp send_to(state, peer, message) do
    GenServer.cast({:store, peer}, {state.term, node(), message})
  end

  defp persist(state) do
    MABEAM.Disk.put(:raft, {state.term, state.voted_for, state.log})
    state
  end

  defp reset_timer(state) do
    timer = make_ref()
    delay_ms = if state.role == :leader, do: @heartbeat_ms, else: Enum.random(@election_ms)
    Process.send_after(self(), {:timeout, timer}, delay_ms)
    %{state | timer: timer}
  end
end
