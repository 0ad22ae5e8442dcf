defmodule Policy do
  @moduledoc "Weighted majority, with a floor under the weights so that it follows new liars."
  use GenServer
  use MABEAM.Lab, id: "voting-policy"
  alias MABEAM.Disk

  @timeout_ms 20
  @penalty 0.5
  @floor 0.1

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :policy)

  @impl true
  def init(config) do
    {:ok, %{weights: Disk.get(:weights, Map.from_keys(config.voters, 1.0)), votes: []}}
  end

  @impl true
  def handle_call({:decide, proposal}, _from, %{weights: weights} = state) do
    voters = Map.keys(weights)
    {votes, _silent} = GenServer.multi_call(voters, :voter, {:vote, proposal}, @timeout_ms)
    decision = Enum.max_by([:reject, :accept], &support(&1, votes, weights))
    {:reply, decision, %{state | votes: votes}}
  end

  @impl true
  def handle_cast({:outcome, _proposal, right}, state) do
    penalised =
      for {voter, vote} <- state.votes, vote != right, into: state.weights do
        {voter, state.weights[voter] * @penalty}
      end

    mean = Enum.sum(Map.values(penalised)) / map_size(penalised)
    weights = Map.new(penalised, fn {voter, weight} -> {voter, max(weight / mean, @floor)} end)
    Disk.put(:weights, weights)
    {:noreply, %{weights: weights, votes: []}}
  end

  defp support(decision, votes, weights) do
    Enum.sum(for {voter, ^decision} <- votes, do: weights[voter])
  end
end
