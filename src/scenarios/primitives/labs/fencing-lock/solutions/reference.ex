# A lease lock with fencing tokens, and a storage server that checks them.
defmodule Fencing do
  use GenServer
  use MABEAM.Lab, id: "fencing-lock"

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :fencing)

  @impl true
  def init(%{lease_ms: lease_ms}) do
    token = MABEAM.Disk.get(:token, 0)
    stored = MABEAM.Disk.get(:stored, %{token: 0, value: nil})
    # A lease may have been granted just before a crash.
    {:ok, %{lease_ms: lease_ms, token: token, stored: stored, free_at: now() + lease_ms}}
  end

  @impl true
  def handle_call(:acquire, _from, state) do
    if now() < state.free_at do
      {:reply, :busy, state}
    else
      token = state.token + 1
      MABEAM.Disk.put(:token, token)
      {:reply, {:ok, token}, %{state | token: token, free_at: now() + state.lease_ms}}
    end
  end

  def handle_call({:release, token}, _from, %{token: token} = state) do
    {:reply, :ok, %{state | free_at: now()}}
  end

  def handle_call({:release, _outdated}, _from, state), do: {:reply, :ok, state}

  def handle_call({:write, token, _value}, _from, state) when token < state.stored.token do
    {:reply, :stale, state}
  end

  def handle_call({:write, token, value}, _from, state) do
    stored = %{token: token, value: value}
    MABEAM.Disk.put(:stored, stored)
    {:reply, :ok, %{state | stored: stored}}
  end

  def handle_call(:read, _from, state), do: {:reply, {:ok, state.stored.value}, state}

  defp now, do: System.monotonic_time(:millisecond)
end
