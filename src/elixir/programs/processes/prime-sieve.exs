defmodule Sieve do
  def start(collector) do
    receive do
      :done ->
        send(collector, :done)

      prime ->
        send(collector, {:prime, prime})
        filter(prime, spawn(fn -> start(collector) end))
    end
  end

  defp filter(prime, next) do
    receive do
      :done ->
        send(next, :done)

      number ->
        if rem(number, prime) != 0, do: send(next, number)
        filter(prime, next)
    end
  end

  def collect do
    receive do
      {:prime, prime} -> [prime | collect()]
      :done -> []
    end
  end
end

first = spawn(Sieve, :start, [self()])
Enum.each(2..100, &send(first, &1))
send(first, :done)
Sieve.collect() |> Enum.sort() |> Enum.join(" ") |> IO.puts()
