Logger.configure(level: :none)

defmodule Starter do
  use GenServer
  def init(fun), do: fun.()
end

inits = [fn -> :ignore end, fn -> {:error, :busy} end, fn -> {:stop, :no_config} end, fn -> :what end, fn -> exit(:early) end]

for init <- inits do
  {_, ref} = spawn_monitor(fn -> exit({:returned, GenServer.start_link(Starter, init, name: Starter)}) end)
  receive do: ({:DOWN, ^ref, _, _, reason} -> IO.inspect(reason))
end

Process.flag(:trap_exit, true)
for init <- inits, do: IO.inspect(GenServer.start_link(Starter, init, name: Starter))
{:error, {error, [_ | _]}} = GenServer.start_link(Starter, fn -> raise "broken" end)
IO.inspect(error)
IO.inspect(GenServer.start_link(Starter, fn -> Process.sleep(1000) end, timeout: 5))
IO.inspect({Process.info(self(), :messages), Process.whereis(Starter)})
