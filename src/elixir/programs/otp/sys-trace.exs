defmodule Shelf do
  use GenServer
  def init(items), do: {:ok, items}
  def handle_cast({:put, item}, items), do: {:noreply, [item | items]}
  def handle_info(:clear, _items), do: {:noreply, []}
  def handle_call(:count, _from, items), do: {:reply, length(items), items}
end

{:ok, _} = GenServer.start_link(Shelf, [], name: Shelf)
IO.inspect(:sys.statistics(Shelf, :get))
IO.inspect({:sys.statistics(Shelf, true), :sys.trace(Shelf, true)})
GenServer.cast(Shelf, {:put, "jam"})
send(Shelf, :clear)
:sys.trace(Shelf, false)
IO.inspect(GenServer.call(Shelf, :count))
{:ok, statistics} = :sys.statistics(Shelf, :get)
IO.inspect({Keyword.keys(statistics), statistics[:messages_in], statistics[:messages_out]})
IO.inspect({:sys.no_debug(Shelf), :sys.statistics(Shelf, :get)})
