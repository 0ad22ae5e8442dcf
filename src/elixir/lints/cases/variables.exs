defmodule Variables do
  require Logger
  defmacro twice(expression), do: quote(do: {unquote(expression), unquote(expression)})
  defmacro ignore(_expression), do: nil
  defmacro implicit, do: quote(do: var!(hidden))
  defmacro hygienic, do: quote(do: never_read = 1)

  def rebound(coins, n) do
    if n > 0 do
      coins = coins + n
    end

    coins
  end

  def argument(used, unused, _ignored), do: used

  def overwritten do
    x = 1
    x = 2
    x
  end

  def shadowed(x), do: fn x -> x end

  def not_pinned(expected, value) do
    case value do
      {:ok, expected} -> :found
      other -> :none
    end
  end

  def waits do
    receive do
      {:only_in_body, n} -> n
      {:only_in_guard, n} when n > 0 -> :ok
      {:never, n} -> :ok
    end
  end

  def steps(list) do
    with {:ok, a} <- list,
         {:ok, b} <- a do
      for {key, value} <- list, doubled = 2, do: key
    else
      error -> :error
    end
  end

  def rescues do
    :ok
  rescue
    e in [ArgumentError, ErlangError] -> :error
    e -> e
  catch
    kind, reason -> kind
  end

  def in_macros(a, b, c) do
    ignore(a)
    Logger.debug("#{b}")
    match?({:ok, value}, c)
  end

  def pinned(key, map) do
    %{^key => value} = map
    value
  end

  def repeated(x, x), do: :same
  def guarded(x) when x > 0, do: :positive
  def sized(<<size, _::binary-size(size), _::binary>>), do: :ok
  def sized_before(size, bits), do: match?(<<_::size(^size)>>, bits)
  def bits(all), do: for(<<n, 0, part::size(n) <- all>>, do: part)
  def head(a, b \\ 1)
  def head(a, b), do: {a, b}
  def all(a, b), do: binding()
  def debugged(a), do: dbg()
  def captured(a), do: &(&1 + a)
  def quoted(a), do: quote(do: b = unquote(a))
  def bound(a), do: quote(bind_quoted: [a: a], do: a)
  def only_quoted(a), do: quote(do: a)
  def through(hidden), do: {implicit(), hygienic(), twice(fn y -> y end)}
  def struct(%name{}), do: name
  defdelegate size(map), to: Kernel, as: :map_size
  defguard is_small(n) when n < 10

  for {name, n} <- [one: 1], do: def(unquote(name)(), do: unquote(n))
  passed_on = 1

  defmodule Nested do
    def f, do: 1
  end

  in_body = passed_on
end

total = 0
Enum.each([1], fn n -> total = total + n end)
last = total
