# This policy believes the first agent, whatever it says. You will need:
#
#   GenServer.multi_call(nodes, :voter, request, 20)   gives {[{node, reply}], silent_nodes}
#   MABEAM.Disk.get(key, default), put(key, value)     the disk, which survives a crash; a key is an atom or a string
defmodule Policy do
  use GenServer
  use MABEAM.Lab, id: "voting-policy"

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :policy)

  @impl true
  def init(config), do: {:ok, %{voters: config.voters}}

  @impl true
  def handle_call({:decide, proposal}, _from, state) do
    # Your task: ask all the agents, and combine their votes.
    vote = GenServer.call({:voter, hd(state.voters)}, {:vote, proposal})
    {:reply, vote, state}
  end

  @impl true
  def handle_cast({:outcome, _proposal, _right}, state) do
    # Your task: learn from the right decision.
    {:noreply, state}
  end
end
