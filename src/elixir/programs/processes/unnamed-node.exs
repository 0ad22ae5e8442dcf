IO.inspect({node(), node(self()), Node.alive?(), Node.list(:this)})
IO.inspect({Node.connect(:other@host), Node.ping(node()), Process.send(self(), :sent, [:noconnect])})

main = self()
spawn(fn -> send(main, {:from, self()}) end)
receive do: ({:from, pid} when node(pid) == :nonode@nohost -> IO.puts("local"))

Process.monitor(:nobody)
receive do: ({:DOWN, _, _, name, reason} -> IO.inspect({name, reason}))

try do
  Node.monitor(:other@host, true)
rescue
  error -> IO.inspect(error)
end
