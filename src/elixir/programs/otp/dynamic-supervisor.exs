defmodule Room do
  use GenServer, restart: :transient
  def start_link(building, number), do: GenServer.start_link(__MODULE__, {building, number})
  def init({_, 13}), do: :ignore
  def init(address), do: {:ok, address}
end

defmodule Rooms do
  use DynamicSupervisor
  def start_link(building), do: DynamicSupervisor.start_link(__MODULE__, building, name: __MODULE__)
  def open(number), do: DynamicSupervisor.start_child(__MODULE__, {Room, number})
  def all, do: Enum.sort(for {:undefined, pid, :worker, [Room]} <- DynamicSupervisor.which_children(__MODULE__), do: :sys.get_state(pid))

  @impl true
  def init(building), do: DynamicSupervisor.init(strategy: :one_for_one, extra_arguments: [building], max_children: 2)
end

Supervisor.start_link([{Rooms, "north"}], strategy: :one_for_one)
{:ok, first} = Rooms.open(1)
IO.inspect(Rooms.open(13))
{:ok, second} = Rooms.open(2)
IO.inspect(Rooms.open(3))
Process.exit(first, :kill)
Process.sleep(10)
IO.inspect(Rooms.all())
for _ <- 1..2, do: IO.inspect(DynamicSupervisor.terminate_child(Rooms, second))
IO.inspect(Enum.sort(DynamicSupervisor.count_children(Rooms)))
