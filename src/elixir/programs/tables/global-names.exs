defmodule Singleton do
  use GenServer
  def start(value), do: GenServer.start(__MODULE__, value, name: {:global, {:singleton, 1}})
  def init(value), do: {:ok, value}
  def handle_call(:value, _from, value), do: {:reply, value, value}
end

{:ok, first} = Singleton.start(:first)
IO.inspect(Singleton.start(:second) == {:error, {:already_started, first}})
IO.inspect({GenServer.call({:global, {:singleton, 1}}, :value), :global.registered_names()})
GenServer.stop(first)
Process.sleep(20)
IO.inspect(:global.whereis_name({:singleton, 1}))

other = spawn(fn -> Process.sleep(:infinity) end)
IO.inspect({:global.register_name("boss", other), :global.register_name("boss", self()), :global.re_register_name("boss", self())})
:global.send("boss", :hello)
receive do: (message -> IO.inspect(message))
IO.inspect(:global.unregister_name("boss"))

try do
  :global.send("boss", :hello)
catch
  :exit, reason -> IO.inspect(reason)
end
