Logger.configure(level: :none)

defmodule Jobs do
  use GenServer
  def init(nil), do: {:ok, %{}}

  def handle_call(fun, from, running),
    do: {:noreply, Map.put(running, Task.Supervisor.async_nolink(Jobs.Tasks, fun).ref, from)}

  def handle_info({ref, result}, running) do
    Process.demonitor(ref, [:flush])
    finish(running, ref, {:ok, result})
  end

  def handle_info({:DOWN, ref, :process, _, {error, _stacktrace}}, running), do: finish(running, ref, {:error, error})

  defp finish(running, ref, outcome) do
    {from, running} = Map.pop(running, ref)
    GenServer.reply(from, outcome)
    {:noreply, running}
  end
end

Task.Supervisor.start_link(name: Jobs.Tasks)
{:ok, jobs} = GenServer.start_link(Jobs, nil)
IO.inspect(GenServer.call(jobs, fn -> Process.get(:"$callers") == [jobs] end))
IO.inspect(GenServer.call(jobs, fn -> raise "failed" end))
IO.inspect(Task.yield(Task.Supervisor.async_nolink(Jobs.Tasks, fn -> exit(:gone) end)))
IO.inspect(Task.await(Task.Supervisor.async(Jobs.Tasks, Enum, :sum, [1..10])))

{:ok, pid} = Task.Supervisor.start_child(Jobs.Tasks, fn -> Process.sleep(:infinity) end)
IO.inspect(pid in Task.Supervisor.children(Jobs.Tasks))
IO.inspect({Task.Supervisor.terminate_child(Jobs.Tasks, pid), Process.alive?(pid)})
