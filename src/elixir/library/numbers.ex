defmodule Integer do
  defguard is_even(integer) when is_integer(integer) and rem(integer, 2) == 0
  defguard is_odd(integer) when is_integer(integer) and rem(integer, 2) != 0

  def to_string(integer, base \\ 10), do: :erlang.integer_to_binary(integer, base)

  def to_charlist(integer, base \\ 10),
    do: integer |> :erlang.integer_to_binary(base) |> :binary.bin_to_list()

  def parse(text, base \\ 10)
  def parse(_text, base) when base not in 2..36, do: raise(ArgumentError, "invalid base #{inspect(base)}")
  def parse(text, base) when is_binary(text), do: :elixir.parse_integer(text, base)

  def pow(base, exponent) when is_integer(base) and is_integer(exponent),
    do: if(exponent < 0, do: :erlang.error(:badarith), else: :elixir.integer_power(base, exponent))

  def mod(dividend, divisor), do: rem(rem(dividend, divisor) + divisor, divisor)
  def floor_div(dividend, divisor), do: div(dividend - mod(dividend, divisor), divisor)

  def gcd(a, 0) when is_integer(a), do: abs(a)
  def gcd(a, b) when is_integer(a) and is_integer(b), do: gcd(b, rem(a, b))

  def extended_gcd(0, 0), do: {0, 0, 0}
  def extended_gcd(a, b) when is_integer(a) and is_integer(b), do: euclid({a, 1, 0}, {b, 0, 1})

  defp euclid({gcd, u, v}, {0, _, _}), do: if(gcd < 0, do: {-gcd, -u, -v}, else: {gcd, u, v})

  defp euclid({a, u, v}, {b, x, y} = next),
    do: euclid(next, {rem(a, b), u - div(a, b) * x, v - div(a, b) * y})

  def digits(integer, base \\ 10) when is_integer(integer) and is_integer(base) and base >= 2,
    do: digits(div(integer, base), base, [rem(integer, base)])

  defp digits(0, _base, found), do: found
  defp digits(integer, base, found), do: digits(div(integer, base), base, [rem(integer, base) | found])

  def undigits(digits, base \\ 10) when is_list(digits) and is_integer(base) and base >= 2 do
    Enum.reduce(digits, 0, fn
      digit, _ when digit >= base -> raise ArgumentError, "invalid digit #{digit} in base #{base}"
      digit, sum -> sum * base + digit
    end)
  end
end

defmodule Float do
  def round(float, precision \\ 0) when is_float(float), do: rounded(float, precision, 0)
  def floor(float, precision \\ 0) when is_float(float), do: rounded(float, precision, -1)
  def ceil(float, precision \\ 0) when is_float(float), do: rounded(float, precision, 1)

  defp rounded(float, precision, direction) when precision in 0..15,
    do: :elixir.round_float(float, precision, direction)

  defp rounded(_float, precision, _direction),
    do: raise(ArgumentError, "precision #{precision} is out of valid range of 0..15")

  def pow(base, exponent) when is_float(base) and is_number(exponent), do: :math.pow(base, exponent)
  def to_charlist(float), do: float |> Float.to_string() |> :binary.bin_to_list()
  def max_finite, do: 1.7976931348623157e308
  def min_finite, do: -1.7976931348623157e308

  def ratio(float) when is_float(float), do: ratio(float, 1)

  defp ratio(float, denominator) when trunc(float) == float, do: {trunc(float), denominator}
  defp ratio(float, denominator), do: ratio(2 * float, 2 * denominator)
end

# OTP's default generator, Xorshift116**. A process that sets no seed gets one from the run's seed.
defmodule :rand do
  import Bitwise

  @mask (1 <<< 58) - 1

  def seed(algorithm) when is_atom(algorithm), do: seed(algorithm, :elixir.draw())

  def seed({algorithm, [_ | _]} = state) when algorithm == :exsss,
    do: tap(state, &Process.put(:rand_seed, &1))

  def seed(algorithm, seed), do: seed(seed_s(algorithm, seed))
  def export_seed, do: Process.get(:rand_seed, :undefined)

  def seed_s(algorithm, _seed) when algorithm not in [:exsss, :default],
    do:
      raise(
        ArgumentError,
        "the simulator supports only the random number generator :exsss, got: #{inspect(algorithm)}"
      )

  def seed_s(_algorithm, {a, b, c}) do
    {_, mixed} = split_mix(a)
    {first, mixed} = split_mix(bxor(b, mixed))
    {:exsss, [first | elem(split_mix(bxor(c, mixed)), 0)]}
  end

  def seed_s(_algorithm, seed) when is_integer(seed) do
    {first, mixed} = split_mix(seed)
    {:exsss, [first | elem(split_mix(mixed), 0)]}
  end

  defp split_mix(seed) do
    word = &band(&1, 0xFFFFFFFFFFFFFFFF)
    next = word.(seed + 0x9E3779B97F4A7C15)
    z = word.(bxor(next, next >>> 30) * 0xBF58476D1CE4E5B9)
    z = word.(bxor(z, z >>> 27) * 0x94D049BB133111EB)
    {bxor(z, z >>> 31) &&& @mask, next}
  end

  defp next({:exsss, [older | newer]}) do
    x = bxor(older, older <<< 24 &&& @mask)
    scrambled = newer * 5 &&& @mask
    scrambled = (scrambled <<< 7 &&& @mask) ||| scrambled >>> 51
    {scrambled * 9 &&& @mask, {:exsss, [newer | x |> bxor(newer) |> bxor(x >>> 11) |> bxor(newer >>> 41)]}}
  end

  def uniform_s(state), do: with({bits, state} <- next(state), do: {(bits >>> 5) / (1 <<< 53), state})

  def uniform_s(count, state) when is_integer(count) and count in 1..@mask do
    {bits, state} = next(state)

    if bits - rem(bits, count) <= @mask + 1 - count,
      do: {rem(bits, count) + 1, state},
      else: uniform_s(count, state)
  end

  def uniform, do: draw(&uniform_s/1)
  def uniform(count), do: draw(&uniform_s(count, &1))

  defp draw(fun) do
    {value, state} = fun.(Process.get(:rand_seed) || seed_s(:exsss, :elixir.draw()))
    Process.put(:rand_seed, state)
    value
  end
end
