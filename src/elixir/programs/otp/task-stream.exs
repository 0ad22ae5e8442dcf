{:ok, gauge} = Agent.start_link(fn -> {0, 0} end)

measured = fn n ->
  Agent.update(gauge, fn {now, peak} -> {now + 1, max(peak, now + 1)} end)
  Process.sleep(20 - n)
  Agent.update(gauge, fn {now, peak} -> {now - 1, peak} end)
  n * n
end

IO.inspect(1..7 |> Task.async_stream(measured, max_concurrency: 3) |> Enum.to_list())
IO.inspect(Agent.get(gauge, & &1))

nap = &(Process.sleep(&1) && &1)
IO.inspect([80, 1, 40] |> Task.async_stream(nap, max_concurrency: 3, ordered: false) |> Enum.to_list())
IO.inspect([1, 900, 2] |> Task.async_stream(nap, timeout: 50, on_timeout: :kill_task, zip_input_on_exit: true) |> Enum.to_list())
IO.inspect(Stream.iterate(1, &(&1 + 1)) |> Task.async_stream(Kernel, :*, [10], max_concurrency: 4) |> Enum.take(3))
IO.inspect(Stream.cycle([1, 2]) |> Stream.take(3) |> Task.async_stream(&(-&1)) |> Enum.zip([:a, :b, :c, :d]))

try do
  [900] |> Task.async_stream(nap, timeout: 5) |> Stream.run()
catch
  :exit, reason -> IO.inspect(reason)
end

IO.inspect(Process.info(self(), :messages))
