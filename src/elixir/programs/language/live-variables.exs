# Each long call is interrupted, and the variables around it must survive.
defmodule Busy do
  def same(value, 0), do: value
  def same(value, count), do: same(value, count - 1)
  def same(value), do: same(value, 2500)

  def only_in_rescue(note) do
    try do
      same(1) / same(0)
    rescue
      _ -> note
    end
  end

  def only_in_else(fallback, input) do
    with {:ok, a} <- same(input), b when b > 1 <- same(a), do: a + b, else: (other -> {fallback, same(other)})
  end

  def swap(a, b, 0), do: {a, b}
  def swap(a, b, count), do: swap(same(b), a, count - 1)

  def branches(a, b, c) do
    chosen = if same(a) > 0, do: same(b), else: same(c)
    adder = fn value -> same(value) + chosen + c end
    {adder.(a), same(true) and same(b), cond(do: (same(nil) -> a; same(b) -> c))}
  end
end

IO.inspect(Busy.only_in_rescue(:kept))
IO.inspect(Enum.map([{:ok, 2}, {:ok, 1}, :error], &Busy.only_in_else(:fallback, &1)))
IO.inspect(Busy.swap(:a, :b, 5))
IO.inspect({Busy.branches(1, 2, 3), Busy.branches(-1, 2, 3)})
