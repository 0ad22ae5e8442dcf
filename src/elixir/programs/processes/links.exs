Logger.configure(level: :none)
IO.inspect(Process.flag(:trap_exit, true))

for action <- [fn -> :ok end, fn -> exit(:boom) end, fn -> raise "oops" end, fn -> throw(:ball) end, fn -> Process.exit(self(), :kill) end] do
  pid = spawn_link(action)

  receive do
    {:EXIT, ^pid, {reason, [_ | _]}} -> IO.inspect(reason, label: "with a stack trace")
    {:EXIT, ^pid, reason} -> IO.inspect(reason)
  end
end

chain = spawn_link(fn ->
  spawn_link(fn -> exit(:deep) end)
  Process.sleep(:infinity)
end)

receive do: ({:EXIT, ^chain, reason} -> IO.inspect(reason, label: "through a link"))
Process.link(chain)
receive do: ({:EXIT, ^chain, reason} -> IO.inspect(reason, label: "link to a dead process"))

loose = spawn_link(fn -> receive do: (:go -> exit(:unseen)) end)
Process.unlink(loose)
send(loose, :go)

receive do
  message -> IO.inspect(message)
after
  20 -> IO.puts("nothing after unlink")
end
