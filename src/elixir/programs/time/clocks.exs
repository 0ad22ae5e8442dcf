{monotonic, wall} = {System.monotonic_time(), DateTime.utc_now()}
{microseconds, :ok} = :timer.tc(fn -> :timer.sleep(30) end)
elapsed = System.convert_time_unit(System.monotonic_time() - monotonic, :native, :millisecond)
IO.inspect({microseconds >= 30_000, elapsed in 30..5000, DateTime.diff(DateTime.utc_now(), wall, :millisecond) >= 29})
IO.inspect(monotonic < 0, label: "monotonic time is negative")
IO.inspect(abs(System.os_time(:second) - DateTime.to_unix(wall)) < 60)
IO.inspect({System.convert_time_unit(-1500, :millisecond, :second), System.convert_time_unit(3, :second, :native)})

deadline = System.monotonic_time(:millisecond) + 20
Process.send_after(self(), :due, deadline, abs: true)
receive do: (:due -> IO.inspect((System.monotonic_time(:millisecond) - deadline) in 0..5000))

ids = for _ <- 1..5, do: System.unique_integer([:positive, :monotonic])
IO.inspect(ids == Enum.sort(Enum.uniq(ids)) and hd(ids) > 0)
