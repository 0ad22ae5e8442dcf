# Recorded with fuse 2.5.0.
Logger.configure(level: :none)
{:ok, _} = Application.ensure_all_started(:fuse)
ask = &{:fuse.ask(&1, :sync), :fuse.ask(&1, :async_dirty)}
melt = fn name, times -> for _ <- 1..times, do: :ok = :fuse.melt(name) end
IO.inspect({ask.(:db), :fuse.melt(:db), :fuse.reset(:db), :fuse.remove(:db)}, label: "unknown")

IO.inspect({:fuse.circuit_disable(:db), :fuse.circuit_enable(:db), :fuse.run(:db, fn -> {:ok, 1} end, :sync)},
  label: "unknown"
)

options = {{:standard, 2, 200}, {:reset, 300}}
IO.inspect(:fuse.install(:db, options))
melt.(:db, 2)
IO.inspect(ask.(:db), label: "tolerated")
Process.sleep(300)
melt.(:db, 2)
IO.inspect(ask.(:db), label: "the first two are out of the window")
melt.(:db, 1)
IO.inspect({ask.(:db), :fuse.run(:db, fn -> raise "not run" end, :sync)}, label: "blown")
Process.sleep(220)
melt.(:db, 3)
IO.inspect(ask.(:db), label: "still")
Process.sleep(150)
IO.inspect(ask.(:db), label: "healed")
melt.(:db, 1)
IO.inspect(ask.(:db), label: "melts are forgotten")

IO.inspect(
  for result <- [{:ok, 1}, {:melt, 2}, {:melt, 3}, {:ok, 4}], do: :fuse.run(:db, fn -> result end, :sync)
)

IO.inspect({:fuse.reset(:db), ask.(:db)}, label: "reset")
melt.(:db, 3)
IO.inspect({:fuse.install(:db, options), ask.(:db)}, label: "installed again")

IO.inspect({:fuse.circuit_disable(:db), :fuse.reset(:db), :fuse.install(:db, options), ask.(:db)},
  label: "disabled"
)

IO.inspect({:fuse.circuit_enable(:db), ask.(:db)}, label: "enabled")
melt.(:db, 3)
IO.inspect({:fuse.circuit_enable(:db), ask.(:db)}, label: "enabled while blown")
IO.inspect({:fuse.remove(:db), ask.(:db)}, label: "removed")

for strategy <- [
      {:standard, 0, 1},
      {:standard, -1, 1},
      {:standard, 1, 0},
      {:fault_injection, 1.0, 1, 1},
      {:fault_injection, 0.0, 1, 1},
      {:fault_injection, 2.0, 1, 1},
      :other
    ] do
  IO.inspect(
    try(
      do: {:fuse.install({:any, 1}, {strategy, {:reset, 10}}), ask.({:any, 1})},
      rescue: (ArgumentError -> :badarg)
    ),
    label: inspect(strategy)
  )
end
