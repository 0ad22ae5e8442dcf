# A call waits for the server's reply. A cast does not.
# Try: Counter.add(counter, :oops)
defmodule Counter do
  use GenServer

  def start_link(n), do: GenServer.start_link(Counter, n)
  def add(pid, n), do: GenServer.call(pid, {:add, n})
  def reset(pid), do: GenServer.cast(pid, :reset)

  @impl true
  def init(count), do: {:ok, count}

  @impl true
  def handle_call({:add, n}, _from, count) do
    {:reply, count + n, count + n}
  end

  @impl true
  def handle_cast(:reset, _count), do: {:noreply, 0}
end
