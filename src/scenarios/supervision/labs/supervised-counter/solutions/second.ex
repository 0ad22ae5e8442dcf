# The registered process keeps no state. A store beside it has the count, and writes it through to the disk.
defmodule Store do
  use GenServer

  def start_link(_), do: GenServer.start_link(__MODULE__, nil, name: Store)
  def read, do: GenServer.call(Store, :read)
  def write(count), do: GenServer.call(Store, {:write, count})

  @impl true
  def init(nil), do: {:ok, MABEAM.Disk.get("count", 0)}

  @impl true
  def handle_call(:read, _from, count), do: {:reply, count, count}

  def handle_call({:write, count}, _from, _old) do
    MABEAM.Disk.put("count", count)
    {:reply, :ok, count}
  end
end

defmodule Front do
  use GenServer

  def start_link(_), do: GenServer.start_link(__MODULE__, nil, name: :counter)

  @impl true
  def init(nil), do: {:ok, nil}

  @impl true
  def handle_call(request, from, nil) do
    serve(request, from)
    {:noreply, nil}
  end

  defp serve(:get, from), do: GenServer.reply(from, Store.read())

  defp serve(:increment, from) do
    count = Store.read() + 1
    Store.write(count)
    GenServer.reply(from, count)
  end
end

defmodule Solution do
  use MABEAM.Lab, id: "supervised-counter"

  def start_link(_config) do
    Supervisor.start_link([Store, Front], strategy: :rest_for_one, max_restarts: 20, max_seconds: 1)
  end
end
