defmodule Counter do
  @moduledoc "A state-based PN-counter: two growing totals for each node, merged by their maximum."
  use GenServer
  use MABEAM.Lab, id: "crdt-counter"
  alias MABEAM.Disk

  @gossip_ms 100

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :counter)

  @impl true
  def init(config) do
    :timer.send_interval(@gossip_ms, :gossip)
    {:ok, %{peers: config.peers, totals: Disk.get(:totals, %{})}}
  end

  @impl true
  def handle_call(:value, _from, state) do
    count = Enum.sum_by(state.totals, fn {{_node, sign}, total} -> sign * total end)
    {:reply, count, state}
  end

  def handle_call({:add, amount}, _from, state) do
    sign = if amount < 0, do: -1, else: 1
    totals = Map.update(state.totals, {node(), sign}, sign * amount, &(&1 + sign * amount))
    Disk.put(:totals, totals)
    {:reply, :ok, %{state | totals: totals}}
  end

  @impl true
  def handle_cast({:merge, theirs}, state) do
    totals = Map.merge(state.totals, theirs, fn _key, our, their -> max(our, their) end)
    {:noreply, %{state | totals: totals}}
  end

  @impl true
  def handle_info(:gossip, state) do
    GenServer.abcast(state.peers, :counter, {:merge, state.totals})
    {:noreply, state}
  end
end
