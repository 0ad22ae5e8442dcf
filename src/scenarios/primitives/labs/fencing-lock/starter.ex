# A lock with fencing tokens. This one has no leases, its token never changes, and its storage
# accepts every write.
defmodule Fencing do
  use GenServer
  use MABEAM.Lab, id: "fencing-lock"

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :fencing)

  # System.monotonic_time(:millisecond) is the clock; it may be negative.
  # MABEAM.Disk.put(key, value) and MABEAM.Disk.get(key, default) keep data across a crash.
  # A key is an atom or a string; a value is any term.
  @impl true
  def init(config), do: {:ok, %{lease_ms: config.lease_ms, held?: false, value: nil}}

  # The lock, on n1. Your task: tokens and leases.
  @impl true
  def handle_call(:acquire, _from, %{held?: true} = state), do: {:reply, :busy, state}
  def handle_call(:acquire, _from, state), do: {:reply, {:ok, 1}, %{state | held?: true}}
  def handle_call({:release, _token}, _from, state), do: {:reply, :ok, %{state | held?: false}}

  # The storage, on n2. Your task: refuse outdated tokens.
  def handle_call({:write, _token, value}, _from, state) do
    {:reply, :ok, %{state | value: value}}
  end

  def handle_call(:read, _from, state), do: {:reply, {:ok, state.value}, state}
end
