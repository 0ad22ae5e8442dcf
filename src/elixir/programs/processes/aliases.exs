server = spawn(fn ->
  for _ <- 1..2 do
    receive do
      {reply_to, caller} ->
        send(reply_to, :first)
        send(reply_to, :second)
        send(caller, :sent)
    end
  end
end)

send(server, {Process.alias([:reply]), self()})
receive do: (:sent -> IO.inspect(Process.info(self(), :messages)))
receive do: (:first -> :ok)

closed = Process.alias()
IO.inspect({Process.unalias(closed), Process.unalias(closed)})
send(server, {closed, self()})
receive do: (:sent -> IO.inspect(Process.info(self(), :messages)))
