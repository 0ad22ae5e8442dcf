defmodule NaiveDateTime do
  @enforce_keys [:year, :month, :day, :hour, :minute, :second]
  defstruct [:year, :month, :day, :hour, :minute, :second, microsecond: {0, 0}, calendar: Calendar.ISO]

  def new(%Date{} = date, %Time{} = time), do: {:ok, %{Map.merge(date, time) | __struct__: NaiveDateTime}}

  def new(year, month, day, hour, minute, second, microsecond \\ {0, 0}, calendar \\ Calendar.ISO) do
    with {:ok, date} <- Date.new(year, month, day, calendar),
         {:ok, time} <- Time.new(hour, minute, second, microsecond),
         do: new(date, time)
  end

  def new!(date, time), do: elem(new(date, time), 1)

  def new!(year, month, day, hour, minute, second, microsecond \\ {0, 0}, calendar \\ Calendar.ISO),
    do:
      :elixir_calendar.ok!(new(year, month, day, hour, minute, second, microsecond, calendar), fn ->
        "cannot build naive datetime"
      end)

  def utc_now(calendar_or_unit \\ Calendar.ISO), do: DateTime.to_naive(DateTime.utc_now(calendar_or_unit))
  def utc_now(unit, calendar), do: DateTime.to_naive(DateTime.utc_now(unit, calendar))
  def local_now(calendar \\ Calendar.ISO), do: utc_now(:second, calendar)
  def __sigil__(text), do: :elixir_calendar.sigil(text, "NaiveDateTime", &from_iso8601/1)

  ## Conversions

  def from_erl({{year, month, day}, {hour, minute, second}}, microsecond \\ {0, 0}, calendar \\ Calendar.ISO),
    do: new(year, month, day, hour, minute, second, microsecond, calendar)

  def from_erl!(tuple, microsecond \\ {0, 0}, calendar \\ Calendar.ISO),
    do:
      :elixir_calendar.ok!(from_erl(tuple, microsecond, calendar), fn ->
        "cannot convert #{inspect(tuple)} to naive datetime"
      end)

  def from_iso8601(text, calendar \\ Calendar.ISO) when is_binary(text) do
    :elixir_calendar.iso!(calendar)
    with {:ok, naive, _offset} <- :elixir_iso8601.parse_naive(text, :extended), do: {:ok, naive}
  end

  def from_iso8601!(text, calendar \\ Calendar.ISO),
    do:
      :elixir_calendar.ok!(from_iso8601(text, calendar), fn ->
        "cannot parse #{inspect(text)} as naive datetime"
      end)

  def from_gregorian_seconds(seconds, microsecond \\ {0, 0}, calendar \\ Calendar.ISO)
      when is_integer(seconds),
      do: %{
        :elixir_calendar.naive(seconds * 1_000_000, 0)
        | microsecond: microsecond,
          calendar: :elixir_calendar.iso!(calendar)
      }

  def to_date(%{year: year, month: month, day: day, hour: _}), do: %Date{year: year, month: month, day: day}

  def to_time(%{year: _, hour: hour, minute: minute, second: second, microsecond: microsecond}),
    do: %Time{hour: hour, minute: minute, second: second, microsecond: microsecond}

  def to_erl(naive), do: {Date.to_erl(naive), Time.to_erl(naive)}
  def to_gregorian_seconds(%{microsecond: {part, _}} = naive), do: {:elixir_calendar.seconds(naive), part}
  def to_string(%{calendar: _} = naive), do: Date.to_string(naive) <> " " <> Time.to_string(naive)

  def to_iso8601(naive, format \\ :extended),
    do: Date.to_iso8601(naive, format) <> "T" <> Time.to_iso8601(naive, format)

  def truncate(naive, precision), do: new!(to_date(naive), Time.truncate(to_time(naive), precision))

  ## Arithmetic

  def add(%{microsecond: microsecond} = naive, amount, unit \\ :second) when is_integer(amount),
    do: moved(naive, :elixir_calendar.addend(amount, unit, microsecond, [:day, :hour, :minute]))

  def shift(%{microsecond: microsecond} = naive, duration) do
    duration = Duration.new!(duration)

    moved(
      :elixir_calendar.shift_months(naive, duration),
      :elixir_calendar.duration_addend(duration, microsecond)
    )
  end

  defp moved(naive, {amount, precision}),
    do: :elixir_calendar.naive(:elixir_calendar.microseconds(naive) + amount, precision)

  # Unlike those of Time and DateTime, it rounds each side before it subtracts.
  def diff(%{calendar: _} = left, %{calendar: _} = right, unit \\ :second) do
    larger = [:day, :hour, :minute]
    :elixir_calendar.unit!(unit, larger)
    count = &System.convert_time_unit(:elixir_calendar.microseconds(&1), :microsecond, &2)
    :elixir_calendar.difference(unit, larger, &(count.(left, &1) - count.(right, &1)))
  end

  def compare(%{calendar: _} = left, %{calendar: _} = right),
    do: :elixir_calendar.order(to_gregorian_seconds(left), to_gregorian_seconds(right))

  def before?(left, right), do: compare(left, right) == :lt
  def after?(left, right), do: compare(left, right) == :gt

  def beginning_of_day(%{microsecond: {_, precision}} = naive),
    do: new!(to_date(naive), Time.new!(0, 0, 0, {0, precision}))

  def end_of_day(%{microsecond: {_, precision}} = naive),
    do: new!(to_date(naive), Time.new!(23, 59, 59, {1_000_000 - 10 ** (6 - precision), precision}))

  def convert(value, calendar), do: {:ok, convert!(value, calendar)}
  def convert!(%{calendar: _} = value, calendar), do: tap(value, fn _ -> :elixir_calendar.iso!(calendar) end)
end

defimpl String.Chars, for: NaiveDateTime do
  def to_string(naive), do: NaiveDateTime.to_string(naive)
end

defimpl Inspect, for: NaiveDateTime do
  def inspect(%{year: year} = naive, _opts) when year in -9999..9999, do: "~N[#{naive}]"

  def inspect(naive, _opts) do
    fields = [naive.year, naive.month, naive.day, naive.hour, naive.minute, naive.second, naive.microsecond]
    "NaiveDateTime.new!(#{Enum.map_join(fields, ", ", &Kernel.inspect/1)})"
  end
end
