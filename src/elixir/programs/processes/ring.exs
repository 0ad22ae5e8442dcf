defmodule Ring do
  def relay(next) do
    receive do
      count -> send(next, count + 1)
    end

    relay(next)
  end
end

first = Enum.reduce(1..200, self(), fn _, next -> spawn_link(Ring, :relay, [next]) end)

total =
  Enum.reduce(1..5, 0, fn _, count ->
    send(first, count)
    receive do: (count -> count)
  end)

IO.inspect(total, label: "hops")
