# This server runs on each of the four nodes. You will need:
#
#   GenServer.cast({:broadcast, peer}, message)   sends to handle_cast on another node
#   Process.send_after(self(), message, 100)      sends to handle_info in 100 ms
defmodule Broadcast do
  use GenServer
  use MABEAM.Lab, id: "reliable-broadcast"

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :broadcast)

  @impl true
  def init(config), do: {:ok, %{peers: config.peers}}

  @impl true
  def handle_call({:broadcast, message}, _from, state) do
    GenServer.call(:inbox, {:deliver, message})
    # Your task: get the message to every node in state.peers.
    {:reply, :ok, state}
  end

  @impl true
  def handle_cast(_message, state) do
    # Your task: handle what the other nodes send.
    {:noreply, state}
  end
end
