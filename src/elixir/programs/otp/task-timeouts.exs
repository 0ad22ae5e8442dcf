slow = fn -> Task.async(fn -> Process.sleep(:infinity) end) end

task = slow.()
IO.inspect(Task.yield(task, 5) || Task.shutdown(task))
IO.inspect(Process.alive?(task.pid))

try do
  Task.await(slow.(), 5)
catch
  :exit, {reason, {Task, :await, [%Task{}, timeout]}} -> IO.inspect({reason, timeout})
end

quick = Task.async(String, :upcase, ["done"])
ended = Process.monitor(quick.pid)
receive do: ({:DOWN, ^ended, _, _, _} -> :ok)
IO.inspect({quick.mfa, Task.shutdown(quick, :brutal_kill)})

tasks = [Task.completed(1), slow.(), third = Task.async(fn -> 3 end)]
ended = Process.monitor(third.pid)
receive do: ({:DOWN, ^ended, _, _, _} -> :ok)
IO.inspect(for {_, outcome} <- Task.yield_many(tasks, timeout: 30, on_timeout: :kill_task), do: outcome)
IO.inspect(for {_, outcome} <- Task.yield_many([slow.(), Task.async(fn -> :first end)], limit: 1), do: outcome)
IO.inspect({Task.ignore(slow.()), Process.info(self(), :messages)})
