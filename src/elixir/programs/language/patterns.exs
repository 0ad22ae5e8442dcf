defmodule Point do
  @enforce_keys [:x]
  defstruct [:x, y: 0]
end

defmodule Shapes do
  @limit 10
  defguard is_small(n) when is_integer(n) and n in 0..@limit

  def kind(%Point{x: x, y: x}), do: :diagonal
  def kind(%Point{}), do: :point
  def kind(%{"name" => "Dr. " <> name}), do: {:doctor, name}
  def kind([a, b | _]) when a > b when a == :first, do: :falling
  def kind(<<size, body::binary-size(size), 1::1, _::bits>>), do: {:packet, body}
  def kind(n) when is_small(n), do: :small
  def kind(term) when hd(term) == 1, do: :starts_with_one
  def kind(_), do: :other

  def run do
    point = %Point{x: 1}
    values = [point, %{point | y: 1}, %{"name" => "Dr. Who"}, [2, 1], <<2, "hi", 255>>, 7, 11, [1], [], -1.5]
    for value <- values, do: IO.inspect(kind(value))
    IO.inspect(is_small(point.x + 2))
  end
end

Shapes.run()
x = 1
[{^x, y}, {_, z} = pair] = [{1, 2}, {3, 4}]
IO.inspect({y, z, pair})
IO.inspect(for a <- 1..3, b <- [10, 20], rem(a, 2) == 1, do: a * b * 100)
IO.inspect(for <<high::4, low::4 <- "ab">>, do: {high, low})
IO.inspect(for n <- 1..4, reduce: 0 do sum -> sum + n end)

checked = fn input ->
  with {:ok, n} when n > 0 <- input, doubled = 2 * n, true <- doubled < 10 do
    doubled
  else
    false -> :too_large
    {:ok, _} -> :not_positive
  end
end

IO.inspect(Enum.map([{:ok, 1}, {:ok, 0}, {:ok, 9}], checked))
<<a::signed-little-16, b::float, c::utf8>> = <<-2::little-16, 1.5::float, "é">>
IO.puts("#{a} #{b} #{c} #{if x > 0 && !nil, do: :yes, else: :no}")

IO.puts("""
  indented #{x}
no\tindentation\
""")
