# A callback that makes thousands of system calls, recurses deeply and then waits.
defmodule Busy do
  use GenServer

  def init(helper), do: {:ok, helper}

  def handle_call({:work, count}, _from, helper) do
    Enum.each(1..count, &Process.put(&1, &1))
    Process.put(:erased, length(:erlang.erase()) >= count)
    {:reply, {depth(20_000), Agent.get(helper, & &1), Process.get(:erased)}, helper}
  end

  def handle_call(:fill, _from, helper), do: {:reply, Enum.each(1..2000, &Process.put(&1, &1)), helper}

  def handle_call(:erase, _from, helper) do
    :erlang.erase()
    {:reply, Agent.get(helper, & &1), helper}
  end

  defp depth(0), do: 0
  defp depth(n), do: 1 + depth(n - 1)
end

{:ok, helper} = Agent.start_link(fn -> :helped end)
{:ok, pid} = GenServer.start_link(Busy, helper)
for request <- [{:work, 1500}, :fill, :erase], do: IO.inspect(GenServer.call(pid, request))
