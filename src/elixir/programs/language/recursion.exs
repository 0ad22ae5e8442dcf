defmodule Deep do
  def fib(n) when n < 2, do: n
  def fib(n), do: fib(n - 1) + fib(n - 2)

  def depth(0), do: 0
  def depth(n), do: 1 + depth(n - 1)

  def even?(0), do: true
  def even?(n), do: odd?(n - 1)
  def odd?(0), do: false
  def odd?(n), do: even?(n - 1)

  def factorial(n, product \\ 1)
  def factorial(0, product), do: product
  def factorial(n, product), do: factorial(n - 1, n * product)

  def sink(0), do: throw(:bottom)
  def sink(n), do: 1 + sink(n - 1)
end

IO.inspect(Deep.fib(22))
IO.inspect(Deep.depth(200_000))
IO.inspect(Deep.even?(300_001))
IO.inspect(Deep.factorial(30))

result =
  try do
    Deep.sink(100_000)
  catch
    value -> {:caught, value}
  after
    IO.puts("cleaned up")
  end

IO.inspect(result)
IO.inspect({1.0 + 2, 7 / 2, div(-7, 2), rem(-7, 2), 0.1 + 0.2, 1 == 1.0, 1 === 1.0, 0 * -1, 9_007_199_254_740_991 + 2})
