# Runs each case several times, and prints a line after every pass: the name, and a result that both Elixirs must agree on.
defmodule Echo do
  use GenServer
  def init(count), do: {:ok, count}
  def handle_call(:next, _from, count), do: {:reply, count, count + 1}
end

defmodule Particle do
  defstruct x: 0.0, speed: 1.5
end

defmodule Cases do
  def run(:recursion), do: fib(32)
  def run(:tail_loop), do: sum(10_000_000, 0)
  def run(:list_building), do: Enum.sum(for _ <- 1..5, do: 200_000 |> count_down() |> hd())
  def run(:enum), do: 1..500_000 |> Enum.map(&(&1 * 3)) |> Enum.filter(&(rem(&1, 2) == 0)) |> Enum.sum()
  def run(:sort), do: 1..200_000 |> Enum.map(&rem(&1 * 7919, 100_003)) |> Enum.sort() |> Enum.at(1000)

  def run(:maps),
    do:
      1..200_000 |> Enum.reduce(%{}, &Map.update(&2, rem(&1 * 31, 5000), 1, fn n -> n + 1 end)) |> map_size()

  def run(:structs),
    do:
      1..1_000_000
      |> Enum.reduce(%Particle{}, fn _, p -> %{p | x: p.x + p.speed * 0.01} end)
      |> then(&round(&1.x))

  def run(:strings),
    do:
      1..100_000
      |> Enum.map_join(" ", &"word#{&1}")
      |> String.split()
      |> Enum.count(&String.ends_with?(&1, "7"))

  def run(:binaries), do: "abcdefghij" |> String.duplicate(300_000) |> checksum(0)

  def run(:gen_server_call) do
    {:ok, server} = GenServer.start_link(Echo, 0)
    Enum.reduce(1..200_000, 0, fn _, _ -> GenServer.call(server, :next) end)
  end

  defp fib(n) when n < 2, do: n
  defp fib(n), do: fib(n - 1) + fib(n - 2)

  defp sum(0, total), do: total
  defp sum(n, total), do: sum(n - 1, total + rem(n, 7))

  defp count_down(0), do: []
  defp count_down(n), do: [n | count_down(n - 1)]

  defp checksum(<<byte, rest::binary>>, sum), do: checksum(rest, rem(sum * 31 + byte, 65_521))
  defp checksum(<<>>, sum), do: sum
end

IO.puts("start")

for name <- ~w(recursion tail_loop list_building enum sort maps structs strings binaries gen_server_call)a,
    _ <- 1..5,
    do: IO.puts("#{name} #{Cases.run(name)}")
