defmodule Player do
  def play(name, referee) do
    receive do
      {:ball, _from, 0} ->
        send(referee, {:over, name})

      {:ball, from, left} ->
        IO.puts("#{name} hits, #{left} to go")
        send(from, {:ball, self(), left - 1})
        play(name, referee)
    end
  end
end

ping = spawn(Player, :play, ["ping", self()])
pong = spawn(Player, :play, ["pong", self()])
send(ping, {:ball, pong, 5})

receive do
  {:over, name} -> IO.puts("#{name} misses")
end
