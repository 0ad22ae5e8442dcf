# A worker finds its siblings through its supervisor.
defmodule Worker do
  use GenServer
  def start_link(_), do: GenServer.start_link(Worker, nil, name: Worker)
  def init(nil), do: {:ok, hd(Process.get(:"$ancestors"))}
  def handle_call(:siblings, _, parent), do: {:reply, for({id, _, _, _} <- Supervisor.which_children(parent), do: id), parent}
  def handle_call(:ask_task, _, parent), do: {:reply, Task.await(Task.async(fn -> Process.get(:"$ancestors") end)), parent}
end

Process.register(self(), :main)
IO.inspect(Application.ensure_all_started(:crypto))
{:ok, _} = Supervisor.start_link([{Agent, fn -> 0 end}, Worker], strategy: :one_for_one, name: :top)
IO.inspect(GenServer.call(Worker, :siblings))
[worker | others] = GenServer.call(Worker, :ask_task)
IO.inspect({worker == Process.whereis(Worker), Enum.take(others, 2)})
Task.start(fn -> send(:main, hd(Process.get(:"$ancestors"))) end)
receive do: (parent -> IO.inspect(parent == self()))
