Logger.configure(level: :none)

defmodule Flaky do
  use Task, restart: :permanent
  def start_link(counter), do: Task.start_link(__MODULE__, :run, [counter])

  def run(counter) do
    IO.puts("attempt #{Agent.get_and_update(counter, &{&1, &1 + 1})}")
    raise "down again"
  end
end

{:ok, counter} = Agent.start_link(fn -> 1 end)
Supervisor.start_link([{Flaky, counter}], strategy: :one_for_one, max_restarts: 2)
Process.sleep(2000)
IO.puts("not reached")
