defmodule Session do
  use GenServer

  def init(user), do: {:ok, user, {:continue, :load}}

  def handle_continue(:load, user) do
    Process.sleep(5)
    IO.puts("loaded #{user}")
    {:noreply, user, {:continue, :announce}}
  end

  def handle_continue(:announce, user), do: {:noreply, String.upcase(user), :hibernate}
  def handle_call(:touch, _from, user), do: {:reply, user, user, 100}
  def handle_info(:timeout, user), do: {:stop, {:shutdown, :idle}, user}
  def terminate(reason, user), do: IO.puts("#{user} ends: #{inspect(reason)}")
end

{:ok, pid} = GenServer.start(Session, "ann")
ref = Process.monitor(pid)
for _ <- 1..3, do: IO.puts(GenServer.call(pid, :touch))
receive do: ({:DOWN, ^ref, _, _, reason} -> IO.inspect(reason))
