defmodule Cache do
  use GenServer

  def start_link(options), do: GenServer.start_link(__MODULE__, options, name: __MODULE__)
  def put(key, value, ttl), do: GenServer.call(__MODULE__, {:put, key, value, ttl})

  def get(key) do
    case :ets.lookup(__MODULE__, key) do
      [{^key, value, _expiry}] -> {:ok, value}
      [] -> :miss
    end
  end

  @impl true
  def init(_options), do: {:ok, :ets.new(__MODULE__, [:named_table, read_concurrency: true])}

  @impl true
  def handle_call({:put, key, value, ttl}, _from, table),
    do: {:reply, :ets.insert(table, {key, value, System.monotonic_time(:millisecond) + ttl}), table}

  def handle_call(:sweep, _from, table) do
    expired = [{{:_, :_, :"$1"}, [{:<, :"$1", System.monotonic_time(:millisecond)}], [true]}]
    {:reply, :ets.select_delete(table, expired), table}
  end
end

{:ok, supervisor} = Supervisor.start_link([Cache], strategy: :one_for_one)
Cache.put("short", 1, 5)
Cache.put("long", 2, :timer.minutes(5))
Process.sleep(20)
IO.inspect({GenServer.call(Cache, :sweep), Cache.get("short"), Cache.get("long")})

Supervisor.terminate_child(supervisor, Cache)
Supervisor.restart_child(supervisor, Cache)
IO.inspect(Cache.get("long"), label: "after a restart")
