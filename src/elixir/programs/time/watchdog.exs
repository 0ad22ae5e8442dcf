stuck = fn -> spawn_monitor(fn -> Process.sleep(:infinity) end) end
{slow, _} = stuck.()
{named, _} = stuck.()
Process.register(named, :named)
{:ok, _} = :timer.exit_after(10, slow, :too_slow)
{:ok, _} = :timer.kill_after(60, :named)
{:ok, _} = :timer.send_after(5, :nobody, :lost)
{:ok, _} = :timer.apply_after(110, Kernel, :send, [self(), {:applied, :later}])

for _ <- 1..3 do
  receive do
    {:DOWN, _, _, _, reason} -> IO.inspect(reason)
    other -> IO.inspect(other)
  end
end
