defmodule Pool do
  use GenServer

  def run(pool, fun) do
    worker = GenServer.call(pool, :checkout)
    result = Agent.get(worker, fun)
    GenServer.cast(pool, {:checkin, worker})
    result
  end

  def init(size) do
    idle = for id <- 1..size, do: elem(Agent.start_link(fn -> id end), 1)
    {:ok, %{idle: idle, waiting: [], busy: %{}}}
  end

  def handle_call(:checkout, from, state), do: {:noreply, assign(%{state | waiting: state.waiting ++ [from]})}

  def handle_cast({:checkin, worker}, state) do
    {ref, busy} = Map.pop(state.busy, worker)
    Process.demonitor(ref, [:flush])
    {:noreply, assign(%{state | idle: [worker | state.idle], busy: busy})}
  end

  def handle_info({:DOWN, ref, :process, _, _}, state) do
    {worker, _} = Enum.find(state.busy, &(elem(&1, 1) == ref))
    handle_cast({:checkin, worker}, state)
  end

  defp assign(%{idle: [worker | idle], waiting: [{pid, _} = from | waiting]} = state) do
    GenServer.reply(from, worker)
    %{idle: idle, waiting: waiting, busy: Map.put(state.busy, worker, Process.monitor(pid))}
  end

  defp assign(state), do: state
end

{:ok, pool} = GenServer.start_link(Pool, 2)
for _ <- 1..2, do: spawn(fn -> GenServer.call(pool, :checkout) end)
tasks = for n <- 1..6, do: Task.async(fn -> Pool.run(pool, fn id -> Process.sleep(5) && {id, n * n} end) end)
{ids, squares} = tasks |> Task.await_many() |> Enum.unzip()
IO.inspect({ids |> Enum.uniq() |> Enum.sort(), squares})
