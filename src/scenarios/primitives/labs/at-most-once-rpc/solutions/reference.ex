defmodule RPC do
  @moduledoc "Stubs retry under a unique id, and the server keeps each id's answer on disk."
  use MABEAM.Lab, id: "at-most-once-rpc"

  def start_link(%{node: :n1} = config), do: GenServer.start_link(RPC.Server, config, name: :rpc)
  def start_link(config), do: GenServer.start_link(RPC.Stub, config, name: :rpc)
end

defmodule RPC.Server do
  use GenServer
  alias MABEAM.Disk

  @impl true
  def init(_config), do: {:ok, nil}

  @impl true
  def handle_cast({:request, id, stub, amount}, state) do
    answer = Disk.get(id) || book(id, amount)
    GenServer.cast({:rpc, stub}, {:answer, id, answer})
    {:noreply, state}
  end

  defp book(id, amount) do
    # A crash before the receipt is stored must not lead to a second booking.
    Disk.put(id, :unknown)
    answer = {:ok, GenServer.call(:ledger, {:charge, amount})}
    Disk.put(id, answer)
    answer
  end
end

defmodule RPC.Stub do
  use GenServer
  alias MABEAM.Disk

  @retry_ms 100

  @impl true
  def init(_config) do
    boot = Disk.get(:boot, 0) + 1
    Disk.put(:boot, boot)
    {:ok, %{boot: boot, sequence: 0, waiting: %{}}}
  end

  @impl true
  def handle_call({:charge, amount}, from, state) do
    id = "#{node()}/#{state.boot}/#{state.sequence}"
    transmit(id, amount)
    {:noreply, %{state | sequence: state.sequence + 1, waiting: Map.put(state.waiting, id, from)}}
  end

  @impl true
  def handle_cast({:answer, id, answer}, state) do
    {from, waiting} = Map.pop(state.waiting, id)
    if from, do: GenServer.reply(from, answer)
    {:noreply, %{state | waiting: waiting}}
  end

  @impl true
  def handle_info({:retry, id, amount}, state) do
    if Map.has_key?(state.waiting, id), do: transmit(id, amount)
    {:noreply, state}
  end

  defp transmit(id, amount) do
    GenServer.cast({:rpc, :n1}, {:request, id, node(), amount})
    Process.send_after(self(), {:retry, id, amount}, @retry_ms)
  end
end
