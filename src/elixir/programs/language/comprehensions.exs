IO.inspect(for a <- 1..20, b <- a..20, c <- b..20, a * a + b * b == c * c, do: {a, b, c})
IO.inspect(for {:ok, value} when value > 1 <- [ok: 1, error: 2, ok: 3], do: value)
IO.inspect(for <<red::5, green::6, blue::5 <- <<0xF800::16, 0x07E1::16, 1>> >>, do: {red, green, blue})
IO.inspect(for {name, score} <- %{"ann" => 1, "bob" => 2}, into: %{"cy" => 0}, do: {String.upcase(name), score * 10})
IO.inspect(for <<char <- "a b c">>, char != ?\s, into: "", do: <<char - 32>>)
IO.inspect(for word <- ~w(a bb cc d), uniq: true, do: byte_size(word))

for word <- ~w(one two three), <<letter <- word>>, letter in ~c"aeiou", reduce: %{} do
  counts -> Map.update(counts, <<letter>>, 1, &(&1 + 1))
end
|> IO.inspect()

for row <- 1..3, into: IO.stream() do
  IO.write("row ")
  Enum.map_join(1..3, " ", &(&1 * row)) <> "\n"
end
