neighbours = fn {x, y} -> for dx <- -1..1, dy <- -1..1, {dx, dy} != {0, 0}, do: {x + dx, y + dy} end

step = fn alive ->
  for {cell, count} <- alive |> Enum.flat_map(neighbours) |> Enum.frequencies(), count == 3 or (count == 2 and cell in alive), into: MapSet.new(), do: cell
end

glider = MapSet.new([{1, 0}, {2, 1}, {0, 2}, {1, 2}, {2, 2}])
later = glider |> Stream.iterate(step) |> Enum.at(8)
for y <- 0..4, do: IO.puts(for x <- 0..4, do: if({x, y} in later, do: ?#, else: ?.))
IO.inspect(later)
IO.inspect(later == MapSet.new(glider, fn {x, y} -> {x + 2, y + 2} end))
