spawn_link(fn -> exit(:fatal) end)
IO.puts("linked")
Process.sleep(1000)
IO.puts("not reached")
