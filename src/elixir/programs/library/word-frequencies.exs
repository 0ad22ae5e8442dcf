text = """
The quick brown fox — the "lazy" dog's friend — jumps; THE dog doesn't.
Über den Fluß, über die Brücke: the fox jumps again.
"""

counts = ~r/[\p{L}']+/u |> Regex.scan(String.downcase(text)) |> List.flatten() |> Enum.frequencies()

for {word, count} <- counts |> Enum.sort_by(fn {word, count} -> {-count, word} end) |> Enum.take(6) do
  IO.puts("#{String.pad_trailing(word, 8, ".")} #{String.duplicate("█", count)}")
end

counts |> Map.keys() |> Enum.group_by(&String.length/1) |> IO.inspect()

text
|> String.split()
|> Enum.chunk_while("", &if(String.length(&2 <> &1) > 28, do: {:cont, &2, &1}, else: {:cont, String.trim(&2 <> " " <> &1)}), &{:cont, &1, ""})
|> Enum.each(&IO.puts/1)
