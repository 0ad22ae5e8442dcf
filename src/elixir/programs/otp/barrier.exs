defmodule Barrier do
  use GenServer

  def init(size), do: {:ok, {size, []}}

  def handle_call(:wait, from, {size, waiting}) when length(waiting) + 1 < size, do: {:noreply, {size, [from | waiting]}}

  def handle_call(:wait, _from, {size, waiting}) do
    Enum.each(waiting, &GenServer.reply(&1, :released))
    {:reply, :last, {size, []}}
  end
end

{:ok, barrier} = GenServer.start_link(Barrier, 3)
tasks = for _ <- 1..2, do: Task.async(fn -> GenServer.call(barrier, :wait) end)
IO.inspect(for {_, outcome} <- Task.yield_many(tasks, 20), do: outcome)
IO.inspect(GenServer.call(barrier, :wait))
IO.inspect(Task.await_many(tasks))
