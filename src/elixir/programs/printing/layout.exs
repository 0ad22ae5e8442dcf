# Nested terms from a small generator, at several widths.
defmodule Terms do
  def next(seed), do: rem(seed * 1_103_515_245 + 12_345, 2_147_483_648)
  def pick(seed, count), do: rem(div(seed, 65_536), count)

  def term(seed, 0) do
    leaves = [1, 123_456_789, :ok, :"with space", "a string of some length", 2.5, nil, [], Enum, <<1, 2, 255>>, [104, 105], 1..9]
    {Enum.at(leaves, pick(seed, length(leaves))), next(seed)}
  end

  def term(seed, depth) do
    {items, later} = Enum.map_reduce(0..pick(next(seed), 6), next(seed), fn _, seed -> term(next(seed), pick(seed, depth)) end)

    case pick(seed, 6) do
      0 -> {List.to_tuple(items), later}
      1 -> {Enum.zip([:alpha, :beta, :"c d", :delta], items), later}
      2 -> {Map.new(Enum.with_index(items, &{&2, &1})), later}
      3 -> {%{only: items}, later}
      4 -> {{:ok, items}, later}
      5 -> {items, later}
    end
  end
end

Enum.reduce(1..24, 7, fn round, seed ->
  {term, seed} = Terms.term(seed, 4)
  IO.inspect(term, width: Enum.at([80, 30, 55], rem(round, 3)))
  seed
end)
