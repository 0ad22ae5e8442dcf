# A replicated ticket counter with a bug: the lowest node that a replica can see is its leader.
# Cut n1 off from the others, and both sides sell the same ticket. Seed search finds that too.

defmodule Tickets.Application do
  use Application

  @impl true
  def start(_type, _args) do
    Supervisor.start_link([Tickets.Office], strategy: :one_for_one, name: Tickets.Supervisor)
  end
end

defmodule Tickets.Office do
  use GenServer

  # `last` is the highest ticket that this replica knows of, and `sold` has the latest that it sold itself.
  defstruct last: 0, sold: []

  def start_link(_options), do: GenServer.start_link(__MODULE__, [], name: __MODULE__)
  def buy, do: GenServer.call({__MODULE__, leader()}, :buy, 500)

  defp leader, do: Enum.min([node() | Node.list()])

  @impl true
  def init([]), do: {:ok, %__MODULE__{}}

  @impl true
  def handle_call(:buy, _from, office) do
    ticket = office.last + 1
    GenServer.abcast(Node.list(), __MODULE__, {:sold, ticket})
    {:reply, ticket, %{office | last: ticket, sold: Enum.take([ticket | office.sold], 20)}}
  end

  @impl true
  def handle_cast({:sold, ticket}, office), do: {:noreply, %{office | last: max(office.last, ticket)}}
end

defmodule Tickets.Simulation do
  use MABEAM.Simulation, nodes: 3

  def workload do
    Process.sleep(Enum.random(200..600))
    Tickets.Office.buy()
    workload()
  end

  def invariant_no_ticket_is_sold_twice do
    sales = for {node, office} <- states(Tickets.Office), ticket <- office.sold, do: {ticket, node}

    case sales |> Enum.group_by(&elem(&1, 0), &elem(&1, 1)) |> Enum.find(&match?({_, [_, _ | _]}, &1)) do
      nil -> :ok
      {ticket, nodes} -> {:error, "ticket #{ticket} was sold by #{Enum.join(nodes, " and ")}"}
    end
  end
end
