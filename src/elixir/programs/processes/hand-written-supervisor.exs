defmodule Keeper do
  def run(worker, restarts) do
    pid = spawn_link(fn -> worker.(restarts) end)

    receive do
      {:EXIT, ^pid, :normal} ->
        {:ok, restarts}

      {:EXIT, ^pid, reason} ->
        IO.puts("restarting after #{inspect(reason)}")
        run(worker, restarts + 1)
    end
  end
end

Process.flag(:trap_exit, true)
IO.inspect(Keeper.run(fn attempt -> if attempt < 3, do: exit({:failed, attempt}) end, 0))
