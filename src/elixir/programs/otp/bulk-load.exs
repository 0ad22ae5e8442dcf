# A callback that makes thousands of table operations and then waits does them once, also when its node is restored.
defmodule Loader do
  use GenServer
  def init(_), do: {:ok, :ets.new(:rows, [])}

  def handle_call({:load, count}, _from, table) do
    total = load(table, count, 0)
    Process.sleep(1)
    {:reply, {total, :ets.lookup(table, :loaded)}, table}
  end

  defp load(_table, 0, total), do: total

  defp load(table, count, total) do
    Process.put(:position, count)
    load(table, count - 1, total + :ets.update_counter(table, :loaded, 1, {:loaded, 0}))
  end
end

{:ok, loader} = GenServer.start_link(Loader, nil)
IO.inspect(GenServer.call(loader, {:load, 400}))
