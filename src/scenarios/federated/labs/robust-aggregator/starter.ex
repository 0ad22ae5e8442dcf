# This aggregator learns from the first trainer only. You will need:
#
#   GenServer.multi_call(nodes, :trainer, request, 20)   gives {[{node, reply}], silent_nodes}
#   MABEAM.Disk.get(key, default), put(key, value)       the disk, which survives a crash; a key is an atom or a string
defmodule Aggregator do
  use GenServer
  use MABEAM.Lab, id: "robust-aggregator"

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :aggregator)

  @impl true
  def init(config) do
    {:ok, %{trainers: config.trainers, model: List.duplicate(0.0, config.size)}}
  end

  @impl true
  def handle_call(:round, _from, state) do
    # Your task: ask all the trainers, and combine their updates.
    {:ok, update} = GenServer.call({:trainer, hd(state.trainers)}, {:train, state.model})
    model = Enum.zip_with(state.model, update, &+/2)
    {:reply, {:ok, model}, %{state | model: model}}
  end
end
