pid = spawn(fn -> receive do: ({from, text} -> send(from, String.upcase(text))) end)
IO.inspect(Process.register(pid, Shouter))
IO.inspect({Process.whereis(Shouter) == pid, Shouter in Process.registered(), Process.info(pid, :registered_name)})

try do
  Process.register(self(), Shouter)
rescue
  ArgumentError -> IO.puts("the name is taken")
end

send({Shouter, node()}, {self(), "hello"})
receive do: (reply -> IO.puts(reply))

Process.register(self(), :main)
Process.unregister(:main)
IO.inspect(Process.info(self(), :registered_name))
send({:main, node()}, :dropped)

try do
  send(:main, :lost)
rescue
  error -> IO.puts(Exception.message(error))
end
