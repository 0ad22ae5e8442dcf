defmodule Chat.Room do
  use GenServer

  def say(room, text),
    do: GenServer.call(via(room), {:say, text})

  def handle_call({:say, text}, _from, count) do
    GenServer.cast(Chat.Archive, {:store, text})
    {:reply, count + 1, count + 1}
  end

  def start_link(room),
    do: GenServer.start_link(__MODULE__, 0, name: via(room))

  def init(count), do: {:ok, count}

  defp via(room), do: {:via, Registry, {Chat.Names, room}}
end

defmodule Chat.Archive do
  use GenServer

  def start_link(_),
    do: GenServer.start_link(__MODULE__, 0, name: __MODULE__)

  def init(_), do: {:ok, :ets.new(:lines, [:named_table])}

  def handle_cast({:store, text}, table) do
    :ets.insert(table, {:ets.info(table, :size), text})
    size = %{bytes: byte_size(text)}
    :telemetry.execute([:chat, :stored], size, %{})
    {:noreply, table}
  end
end

defmodule Chat do
  def start_link do
    children = [
      {Registry, keys: :unique, name: Chat.Names},
      {DynamicSupervisor, name: Chat.Rooms},
      Chat.Archive
    ]

    options = [strategy: :one_for_one, name: Chat]
    Supervisor.start_link(children, options)
  end

  def open(room) do
    child = {Chat.Room, room}
    DynamicSupervisor.start_child(Chat.Rooms, child)
  end
end
