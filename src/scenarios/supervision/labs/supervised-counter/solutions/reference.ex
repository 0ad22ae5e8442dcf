# A counter under a supervisor, which writes each count to the disk before it replies.
defmodule Counter do
  use GenServer

  def start_link(_config), do: GenServer.start_link(__MODULE__, nil, name: :counter)

  @impl true
  def init(nil), do: {:ok, MABEAM.Disk.get(:count, 0)}

  @impl true
  def handle_call(:increment, _from, count) do
    MABEAM.Disk.put(:count, count + 1)
    {:reply, count + 1, count + 1}
  end

  def handle_call(:get, _from, count), do: {:reply, count, count}
end

defmodule Solution do
  use MABEAM.Lab, id: "supervised-counter"

  def start_link(config) do
    Supervisor.start_link([{Counter, config}], strategy: :one_for_one, max_restarts: 20, max_seconds: 1)
  end
end
