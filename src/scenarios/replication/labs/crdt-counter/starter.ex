# One replica runs on each of the three nodes. You will need:
#
#   GenServer.cast({:counter, peer}, message)    sends to handle_cast on another node
#   Process.send_after(self(), message, 100)     sends to handle_info in 100 ms
#   MABEAM.Disk.get(key, default), put(key, v)   the disk, which survives a crash; a key is an atom or a string
defmodule Counter do
  use GenServer
  use MABEAM.Lab, id: "crdt-counter"

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :counter)

  @impl true
  def init(config), do: {:ok, %{peers: config.peers, count: 0}}

  @impl true
  def handle_call(:value, _from, state), do: {:reply, state.count, state}

  def handle_call({:add, amount}, _from, state) do
    # Your task: the replicas in state.peers never hear of this addition.
    {:reply, :ok, %{state | count: state.count + amount}}
  end

  @impl true
  def handle_cast(_message, state) do
    # Your task: merge what another replica sends.
    {:noreply, state}
  end
end
