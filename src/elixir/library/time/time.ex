defmodule Time do
  @enforce_keys [:hour, :minute, :second]
  defstruct [:hour, :minute, :second, microsecond: {0, 0}, calendar: Calendar.ISO]

  def new(hour, minute, second, microsecond \\ {0, 0}, calendar \\ Calendar.ISO)

  def new(hour, minute, second, part, calendar) when is_integer(part),
    do: new(hour, minute, second, {part, 6}, calendar)

  def new(hour, minute, second, {part, precision} = microsecond, calendar)
      when is_integer(hour) and is_integer(minute) and is_integer(second) and is_integer(part) and
             is_integer(precision) do
    if hour in 0..23 and minute in 0..59 and second in 0..59 and part in 0..999_999 and precision in 0..6,
      do:
        {:ok,
         %Time{
           hour: hour,
           minute: minute,
           second: second,
           microsecond: microsecond,
           calendar: :elixir_calendar.iso!(calendar)
         }},
      else: {:error, :invalid_time}
  end

  def new!(hour, minute, second, microsecond \\ {0, 0}, calendar \\ Calendar.ISO),
    do: :elixir_calendar.ok!(new(hour, minute, second, microsecond, calendar), fn -> "cannot build time" end)

  def utc_now(calendar_or_unit \\ Calendar.ISO), do: DateTime.to_time(DateTime.utc_now(calendar_or_unit))
  def utc_now(unit, calendar), do: DateTime.to_time(DateTime.utc_now(unit, calendar))
  def __sigil__(text), do: :elixir_calendar.sigil(text, "Time", &from_iso8601/1)

  ## Conversions

  def from_erl({hour, minute, second}, microsecond \\ {0, 0}, calendar \\ Calendar.ISO),
    do: new(hour, minute, second, microsecond, calendar)

  def from_erl!(tuple, microsecond \\ {0, 0}, calendar \\ Calendar.ISO),
    do:
      :elixir_calendar.ok!(from_erl(tuple, microsecond, calendar), fn ->
        "cannot convert #{inspect(tuple)} to time"
      end)

  def from_iso8601(text, calendar \\ Calendar.ISO) when is_binary(text) do
    :elixir_calendar.iso!(calendar)
    :elixir_iso8601.parse_time(text)
  end

  def from_iso8601!(text, calendar \\ Calendar.ISO),
    do: :elixir_calendar.ok!(from_iso8601(text, calendar), fn -> "cannot parse #{inspect(text)} as time" end)

  def from_seconds_after_midnight(seconds, microsecond \\ {0, 0}, calendar \\ Calendar.ISO)
      when is_integer(seconds),
      do: %{
        :elixir_calendar.time(seconds * 1_000_000, 0)
        | microsecond: microsecond,
          calendar: :elixir_calendar.iso!(calendar)
      }

  def to_erl(%{hour: hour, minute: minute, second: second}), do: {hour, minute, second}

  def to_seconds_after_midnight(%{microsecond: {part, _}} = time),
    do: {:elixir_calendar.seconds_of_day(time), part}

  def to_string(%{calendar: _} = time), do: :elixir_iso8601.time(time, :extended)

  def to_iso8601(time, format \\ :extended) when format in [:basic, :extended],
    do: :elixir_iso8601.time(time, format)

  def truncate(%Time{} = time, precision),
    do: %{time | microsecond: Calendar.truncate(time.microsecond, precision)}

  ## Arithmetic

  def add(%{microsecond: microsecond} = time, amount, unit \\ :second) when is_integer(amount),
    do: moved(time, :elixir_calendar.addend(amount, unit, microsecond, [:hour, :minute]))

  def shift(%{microsecond: microsecond} = time, duration) do
    duration = Duration.__only__(duration, [:hour, :minute, :second, :microsecond], "time by date")
    moved(time, :elixir_calendar.duration_addend(duration, microsecond))
  end

  defp moved(time, {amount, precision}),
    do: :elixir_calendar.time(:elixir_calendar.microseconds_of_day(time) + amount, precision)

  def diff(left, right, unit \\ :second) do
    microseconds = :elixir_calendar.microseconds_of_day(left) - :elixir_calendar.microseconds_of_day(right)

    :elixir_calendar.difference(
      unit,
      [:hour, :minute],
      &System.convert_time_unit(microseconds, :microsecond, &1)
    )
  end

  def compare(%{calendar: _} = left, %{calendar: _} = right),
    do: :elixir_calendar.order(diff(left, right, :microsecond), 0)

  def before?(left, right), do: compare(left, right) == :lt
  def after?(left, right), do: compare(left, right) == :gt

  def convert(value, calendar), do: {:ok, convert!(value, calendar)}
  def convert!(%{calendar: _} = value, calendar), do: tap(value, fn _ -> :elixir_calendar.iso!(calendar) end)
end

defimpl String.Chars, for: Time do
  def to_string(time), do: Time.to_string(time)
end

defimpl Inspect, for: Time do
  def inspect(time, _opts), do: "~T[#{time}]"
end
