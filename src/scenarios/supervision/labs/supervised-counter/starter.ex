# Supervised counter. This counter works until it crashes.
defmodule Counter do
  use GenServer

  def start_link(_config),
    do: GenServer.start_link(__MODULE__, nil, name: :counter)

  @impl true
  def init(nil), do: {:ok, 0}

  @impl true
  def handle_call(:increment, _from, count), do: {:reply, count + 1, count + 1}
  def handle_call(:get, _from, count), do: {:reply, count, count}
end

defmodule Solution do
  use MABEAM.Lab, id: "supervised-counter"

  # Your task: put the counter under a Supervisor,
  # and keep its count on the disk.
  def start_link(config), do: Counter.start_link(config)
end
