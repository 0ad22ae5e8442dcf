defmodule Cart do
  use GenServer, restart: :transient
  def start_link(user), do: GenServer.start_link(__MODULE__, [], name: via(user))
  def via(user), do: {:via, Registry, {Carts, {:cart, user}, String.length(user)}}
  def init(items), do: {:ok, items}
  def handle_cast({:add, item}, items), do: {:noreply, [item | items]}
  def handle_call(:items, _from, items), do: {:reply, items, items}
end

children = [{Registry, keys: :unique, name: Carts}, {DynamicSupervisor, name: Shop, strategy: :one_for_one}]
Supervisor.start_link(children, strategy: :rest_for_one)
for user <- ["ann", "robert"], do: DynamicSupervisor.start_child(Shop, {Cart, user})
{:error, {:already_started, ann}} = DynamicSupervisor.start_child(Shop, {Cart, "ann"})
GenServer.cast(Cart.via("ann"), {:add, :tea})
IO.inspect({GenServer.call(Cart.via("ann"), :items), Registry.keys(Carts, ann), Registry.count(Carts)})
IO.inspect(Enum.sort(Registry.select(Carts, [{{{:cart, :"$1"}, :_, :"$2"}, [], [{{:"$1", :"$2"}}]}])))

Process.exit(ann, :kill)
Process.sleep(10)
IO.inspect(GenServer.call(Cart.via("ann"), :items), label: "after a restart")
GenServer.stop(Cart.via("robert"))
IO.inspect({Registry.lookup(Carts, {:cart, "robert"}), GenServer.whereis(Cart.via("robert"))})
