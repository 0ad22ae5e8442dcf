# The lock and the storage are two modules. A timer ends a lease, and the lock writes to its disk only when it starts.
defmodule Fencing do
  use MABEAM.Lab, id: "fencing-lock"

  def start_link(config) do
    GenServer.start_link(if(config.node == :n1, do: Lock, else: Storage), config, name: :fencing)
  end
end

defmodule Lock do
  use GenServer
  alias MABEAM.Disk

  @tokens_per_start 1_000_000

  @impl true
  def init(config) do
    starts = Disk.get(:starts, 0)
    Disk.put(:starts, starts + 1)
    state = %{lease_ms: config.lease_ms, token: starts * @tokens_per_start, held?: false}
    # A lease from before the crash may still run. This one, whose token nobody gets, outlasts it.
    {:ok, if(starts > 0, do: lease(state), else: state)}
  end

  @impl true
  def handle_call(:acquire, _from, %{held?: true} = state), do: {:reply, :busy, state}

  def handle_call(:acquire, _from, state) do
    state = lease(state)
    {:reply, {:ok, state.token}, state}
  end

  def handle_call({:release, token}, _from, state), do: {:reply, :ok, free(state, token)}

  @impl true
  def handle_info({:expired, token}, state), do: {:noreply, free(state, token)}

  defp lease(state) do
    token = state.token + 1
    Process.send_after(self(), {:expired, token}, state.lease_ms)
    %{state | token: token, held?: true}
  end

  defp free(state, token), do: if(token == state.token, do: %{state | held?: false}, else: state)
end

defmodule Storage do
  use GenServer
  alias MABEAM.Disk

  @impl true
  def init(_config), do: {:ok, Disk.get(:latest, {0, nil})}

  @impl true
  def handle_call({:write, token, _value}, _from, {highest, _} = latest) when token < highest do
    {:reply, :stale, latest}
  end

  def handle_call({:write, token, value}, _from, _latest) do
    Disk.put(:latest, {token, value})
    {:reply, :ok, {token, value}}
  end

  def handle_call(:read, _from, {_token, value} = latest), do: {:reply, {:ok, value}, latest}
end
