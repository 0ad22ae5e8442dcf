defmodule Counter do
  def loop(count) do
    receive do
      {:add, from, n} ->
        send(from, {:total, count + n})
        loop(count + n)

      :stop ->
        exit({:stopped, count})
    end
  end
end

{pid, ref} = spawn_monitor(fn -> Counter.loop(0) end)
send(self(), :unrelated)

totals =
  Enum.map(1..100, fn n ->
    send(pid, {:add, self(), n})

    receive do
      {:total, total} when total > 0 -> total
    end
  end)

IO.inspect(hd(:lists.reverse(totals)))
send(pid, :stop)

receive do
  {:DOWN, ^ref, :process, ^pid, reason} -> IO.inspect(reason)
end

receive do
  :never -> :ok
after
  10 -> IO.puts("timed out")
end

receive do
  message -> IO.inspect(message)
end
