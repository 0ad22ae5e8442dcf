defmodule Maze do
  def parse(text) do
    for {line, y} <- Enum.with_index(String.split(text)), {cell, x} <- Enum.with_index(String.graphemes(line)), cell != "#", into: %{}, do: {{x, y}, cell}
  end

  def search(cells, queue, seen) do
    case :queue.out(queue) do
      {:empty, _} ->
        :unreachable

      {{:value, [place | _] = path}, _} when :erlang.map_get(place, cells) == "E" ->
        Enum.reverse(path)

      {{:value, [{x, y} | _] = path}, queue} ->
        next = Enum.filter([{x + 1, y}, {x, y + 1}, {x - 1, y}, {x, y - 1}], &(Map.has_key?(cells, &1) and &1 not in seen))
        search(cells, Enum.reduce(next, queue, &:queue.in([&1 | path], &2)), Enum.into(next, seen))
    end
  end
end

for text <- ["S..#.... .#.#.##. .#...#.. .####.#. ......#E", "S#E"] do
  IO.inspect(Maze.search(Maze.parse(text), :queue.from_list([[{0, 0}]]), MapSet.new([{0, 0}])))
end
