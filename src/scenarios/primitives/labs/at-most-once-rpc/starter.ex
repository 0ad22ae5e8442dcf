# This module runs on n1 as the server, and on n2 and n3 as a stub. You will need:
#
#   config.node                                  this node's name, such as :n2
#   GenServer.cast({:rpc, :n1}, message)         sends to handle_cast on another node
#   GenServer.reply(from, answer)                answers a call later, after {:noreply, state}
#   Process.send_after(self(), message, 100)     sends to handle_info in 100 ms
#   MABEAM.Disk.get(key, default), put(key, v)   the disk, which survives a crash; a key is an atom or a string
defmodule RPC do
  use GenServer
  use MABEAM.Lab, id: "at-most-once-rpc"

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :rpc)

  @impl true
  def init(config), do: {:ok, %{config: config}}

  @impl true
  def handle_call({:charge, _amount}, _from, state) do
    # Your task: have the server on n1 book the amount, and answer {:ok, receipt}.
    {:reply, :unknown, state}
  end

  @impl true
  def handle_cast(_message, state) do
    # Your task: handle requests on the server, and their answers on a stub.
    {:noreply, state}
  end
end
