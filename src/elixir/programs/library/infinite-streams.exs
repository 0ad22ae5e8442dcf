primes =
  Stream.transform(Stream.iterate(2, &(&1 + 1)), [], fn number, found ->
    if Enum.any?(found, &(rem(number, &1) == 0)), do: {[], found}, else: {[number], found ++ [number]}
  end)

IO.inspect(primes |> Stream.chunk_every(2, 1) |> Stream.filter(fn [a, b] -> b - a == 2 end) |> Enum.take(6), charlists: :as_lists)
collatz = &Stream.unfold(&1, fn 1 -> nil; n when rem(n, 2) == 0 -> {n, div(n, 2)}; n -> {n, 3 * n + 1} end)
IO.inspect(Enum.max_by(1..100, &Enum.count(collatz.(&1))))
IO.inspect(Stream.iterate([1], &Enum.zip_with([0 | &1], &1 ++ [0], fn a, b -> a + b end)) |> Enum.at(8))

[Stream.cycle(["", "", "Fizz"]), Stream.cycle(["", "", "", "", "Buzz"]), 1..15]
|> Stream.zip_with(fn ["", "", number] -> number; [fizz, buzz, _] -> fizz <> buzz end)
|> Enum.join(" ")
|> IO.puts()
