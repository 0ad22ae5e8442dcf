# Keeps the last few outcomes. An agent's score is how often it was right in them, less how often it was wrong,
# so the vote of a known liar counts for the other side.
defmodule Policy do
  use GenServer
  use MABEAM.Lab, id: "voting-policy"

  @window 6

  def start_link(config), do: GenServer.start_link(__MODULE__, config.voters, name: :policy)

  @impl true
  def init(voters), do: {:ok, %{voters: voters, open: %{}, recent: MABEAM.Disk.get(:recent, [])}}

  @impl true
  def handle_call({:decide, proposal}, _from, state) do
    votes =
      state.voters
      |> Enum.map(fn voter -> Task.async(fn -> ask(voter, proposal) end) end)
      |> Enum.flat_map(&Task.await/1)

    total = Enum.sum(for {voter, vote} <- votes, do: sign(vote) * score(state.recent, voter))
    decision = if total > 0, do: :accept, else: :reject
    {:reply, decision, %{state | open: %{proposal => votes}}}
  end

  @impl true
  def handle_cast({:outcome, proposal, right}, state) do
    votes = Map.get(state.open, proposal, [])
    marks = Map.new(votes, fn {voter, vote} -> {voter, sign(vote) * sign(right)} end)
    recent = Enum.take([marks | state.recent], @window)
    MABEAM.Disk.put(:recent, recent)
    {:noreply, %{state | recent: recent}}
  end

  defp ask(voter, proposal) do
    [{voter, GenServer.call({:voter, voter}, {:vote, proposal}, 30)}]
  catch
    :exit, _ -> []
  end

  defp sign(:accept), do: 1
  defp sign(:reject), do: -1

  # The half point makes it a plain majority while nothing is known.
  defp score(recent, voter), do: 0.5 + Enum.sum(for marks <- recent, do: Map.get(marks, voter, 0))
end
