defmodule Duration do
  defstruct year: 0, month: 0, week: 0, day: 0, hour: 0, minute: 0, second: 0, microsecond: {0, 0}

  def new!(%Duration{} = duration), do: duration
  def new!(units), do: build(units, all_units())

  defp all_units, do: [:year, :month, :week, :day, :hour, :minute, :second, :microsecond]
  defp listed(units), do: Enum.map_join(units, ", ", &inspect/1)

  defp build(units, allowed) do
    Enum.reduce(units, %Duration{}, fn {unit, value}, duration ->
      cond do
        unit not in all_units() ->
          raise ArgumentError, "unknown unit #{inspect(unit)}. Expected #{listed(allowed)}"

        unit not in allowed ->
          raise ArgumentError, "unsupported unit #{inspect(unit)}. Expected #{listed(allowed)}"

        true ->
          %{duration | unit => checked(unit, value)}
      end
    end)
  end

  defp checked(:microsecond, {part, precision} = value) when is_integer(part) and precision in 0..6, do: value

  defp checked(:microsecond, value) do
    raise ArgumentError,
          "unsupported value #{inspect(value)} for :microsecond. Expected a tuple {ms, precision} where precision is an integer from 0 to 6"
  end

  defp checked(_unit, value) when is_integer(value), do: value

  defp checked(unit, value),
    do: raise(ArgumentError, "unsupported value #{inspect(value)} for #{inspect(unit)}. Expected an integer")

  # A duration by which a date or a time can be shifted.
  def __only__(%Duration{} = duration, allowed, mismatch) do
    if Enum.all?(all_units() -- allowed, &zero?(Map.fetch!(duration, &1))),
      do: duration,
      else: raise(ArgumentError, "cannot shift #{mismatch} scale unit. Expected #{listed(allowed)}")
  end

  def __only__(units, allowed, _mismatch), do: build(units, allowed)

  defp zero?(value), do: value == 0 or match?({0, _}, value)

  ## Arithmetic

  def add(%Duration{} = left, %Duration{} = right) do
    Map.merge(left, right, fn
      :__struct__, name, _ -> name
      :microsecond, {a, a_precision}, {b, b_precision} -> {a + b, max(a_precision, b_precision)}
      _, a, b -> a + b
    end)
  end

  def subtract(%Duration{} = left, %Duration{} = right), do: add(left, negate(right))
  def negate(%Duration{} = duration), do: multiply(duration, -1)

  def multiply(%Duration{} = duration, factor) when is_integer(factor) do
    Map.new(Map.to_list(duration), fn
      {:__struct__, _} = name -> name
      {unit, {part, precision}} -> {unit, {part * factor, precision}}
      {unit, value} -> {unit, value * factor}
    end)
  end

  # `Kernel.to_timeout/1`.
  def __timeout__(%Duration{} = duration) do
    for unit <- [:year, :month], Map.fetch!(duration, unit) != 0 do
      raise ArgumentError, "duration with a non-zero #{unit} cannot be reliably converted to timeouts"
    end

    {microseconds, _} = :elixir_calendar.duration_addend(duration, {0, 0})
    Integer.floor_div(microseconds, 1000)
  end

  def __timeout__(components) do
    units = [:week, :day, :hour, :minute, :second, :millisecond]

    {total, _seen} =
      Enum.reduce(components, {0, []}, fn {unit, value}, {total, seen} ->
        problem =
          cond do
            not is_integer(value) or value < 0 -> "must be a non-negative integer, got: #{inspect(value)}"
            unit in seen -> "is duplicated"
            unit not in units -> "is not a valid timeout component, valid values are: #{listed(units)}"
            true -> nil
          end

        if problem, do: raise(ArgumentError, "timeout component #{inspect(unit)} #{problem}")
        factor = if unit == :millisecond, do: 1, else: :elixir_calendar.seconds_in(unit) * 1000
        {total + value * factor, [unit | seen]}
      end)

    total
  end

  ## Text

  def to_iso8601(%Duration{} = duration) do
    date = Enum.join(parts(duration, year: "Y", month: "M", week: "W", day: "D"))

    case Enum.join(parts(duration, hour: "H", minute: "M", second: "S")) do
      "" -> if date == "", do: "PT0S", else: "P" <> date
      time -> "P#{date}T#{time}"
    end
  end

  def to_string(%Duration{} = duration, options \\ []) do
    defaults = [year: "a", month: "mo", week: "wk", day: "d", hour: "h", minute: "min", second: "s"]
    symbols = for {unit, symbol} <- defaults, do: {unit, options[:units][unit] || symbol}

    case parts(duration, symbols) do
      [] -> "0" <> symbols[:second]
      parts -> Enum.join(parts, Keyword.get(options, :separator, " "))
    end
  end

  defp parts(duration, symbols),
    do: for({unit, symbol} <- symbols, amount = amount(duration, unit), do: amount <> symbol)

  defp amount(%{second: 0, microsecond: {0, _}}, :second), do: nil

  defp amount(%{second: second, microsecond: {part, precision}}, :second) do
    total = second * 1_000_000 + part
    sign = if total < 0, do: "-", else: ""

    "#{sign}#{div(abs(total), 1_000_000)}" <>
      :elixir_iso8601.fraction({rem(abs(total), 1_000_000), precision})
  end

  defp amount(duration, unit),
    do: if(Map.fetch!(duration, unit) != 0, do: Integer.to_string(Map.fetch!(duration, unit)))

  def from_iso8601(text) when is_binary(text) do
    case :elixir_iso8601.read_sign(text) do
      {sign, "P" <> rest} when rest != "" ->
        with {:ok, units} <- read(rest, [year: ?Y, month: ?M, week: ?W, day: ?D], :invalid_date_component, []),
             do: {:ok, multiply(new!(units), sign)}

      _ ->
        {:error, :invalid_duration}
    end
  end

  def from_iso8601!(text) do
    case from_iso8601(text) do
      {:ok, duration} ->
        duration

      {:error, reason} ->
        raise ArgumentError, ~s(failed to parse duration "#{text}". reason: #{inspect(reason)})
    end
  end

  # `expected` are the units that may still follow, with their letters.
  defp read("", _expected, _error, units), do: {:ok, units}

  defp read("T" <> rest, _expected, :invalid_date_component, units) when rest != "",
    do: read(rest, [hour: ?H, minute: ?M, second: ?S], :invalid_time_component, units)

  defp read(text, expected, error, units) do
    {sign, text} = :elixir_iso8601.read_sign(text)

    with {digits, rest} when digits != "" <- :elixir_iso8601.read_digits(text),
         {{part, precision}, <<letter, rest::binary>>} when precision == 0 or letter == ?S <-
           :elixir_iso8601.read_fraction(rest),
         [{unit, _} | expected] <- Enum.drop_while(expected, &(elem(&1, 1) != letter)) do
      read(
        rest,
        expected,
        error,
        units ++ [{unit, sign * String.to_integer(digits)}, microsecond: {sign * part, precision}]
      )
    else
      _ -> {:error, error}
    end
  end
end

defimpl Inspect, for: Duration do
  def inspect(duration, opts) do
    units =
      for %{field: unit} <- Duration.__info__(:struct),
          Map.fetch!(duration, unit) not in [0, {0, 0}],
          do: unit

    Inspect.Any.fields(duration, units, true, opts)
  end
end
