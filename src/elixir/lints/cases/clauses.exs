defmodule Clauses do
  def size(_), do: :some
  def size(0), do: :empty
  def size(1), do: :one

  def pair(a, a), do: :same
  def pair(a, _b) when a > 0, do: :positive
  def pair(_a, _b = _c), do: :other
  def pair(0, 0), do: :zeros

  def none, do: 1
  def none, do: 2

  def own(__MODULE__), do: true
  def own(_), do: false

  def choose(value, expected) do
    case value do
      ^expected -> :expected
      _anything -> :other
      :never -> :never
    end
  end

  def closure do
    fn
      _ -> 1
      :never -> 2
    end
  end

  def waits do
    receive do
      message -> message
      :never -> :never
    after
      0 -> :none
    end
  end

  def steps(value) do
    with {:ok, a} <- value do
      a
    else
      _ -> :error
      :never -> :never
    end
  end

  def conditions(a, b) do
    cond do
      a -> 1
      b -> 2
    end
  end

  def generated(value), do: Enum.filter(value, fn item -> match?(_, item) end)

  defp spare(_), do: 1
  defp spare(0), do: 2
end

defmodule InsideDeadCode do
  def f(_), do: 1

  def f(value) do
    case value do
      _ -> 1
      :never -> 2
    end
  end
end

defmodule Apart do
  def a(1), do: 1
  def b, do: 1
  def a(2), do: 2
  def a(_, _), do: 2
  def a(3), do: 3
  @limit 4
  def a(@limit), do: 4
  defdelegate size(map), to: Kernel, as: :map_size
  def a(5), do: 5
  defguard is_small(n) when n < 10
  def a(6), do: 6
  for n <- [7, 8], do: def(a(unquote(n)), do: unquote(n))
  def c, do: 1
  def a(9), do: 9

  def d(x, y \\ 0)
  def d(1, _), do: 1
  def d(2, _), do: 2

  for n <- [1, 2] do
    def e(unquote(n)), do: 1
    def f(unquote(n)), do: 1
  end
end

defmodule Overridden do
  use GenServer
  def init(state), do: {:ok, state}
  def handle_info(:tick, state), do: {:noreply, state}
  def twice(n), do: n
  def between, do: 1
  defoverridable twice: 1
  def twice(n), do: 2 * super(n)
end
