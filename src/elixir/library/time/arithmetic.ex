# What the calendar types share. Days and microseconds count from 0000-01-01 in the proleptic Gregorian calendar.
defmodule :elixir_calendar do
  def leap_year?(year), do: rem(year, 4) == 0 and (rem(year, 100) != 0 or rem(year, 400) == 0)

  def days_in_month(year, 2), do: if(leap_year?(year), do: 29, else: 28)
  def days_in_month(_year, month) when month in [4, 6, 9, 11], do: 30
  def days_in_month(_year, month) when month in 1..12, do: 31

  # Years begin in March here, which puts the leap day last.
  def days(%{year: year, month: month, day: day}) do
    {year, month} = if month > 2, do: {year, month - 3}, else: {year - 1, month + 9}
    leap_days = Integer.floor_div(year, 4) - Integer.floor_div(year, 100) + Integer.floor_div(year, 400)
    365 * year + leap_days + div(153 * month + 2, 5) + day + 59
  end

  def date(days) do
    cycle = Integer.floor_div(days - 60, 146_097)
    day = days - 60 - cycle * 146_097
    year = div(day - div(day, 1460) + div(day, 36_524) - div(day, 146_096), 365)
    day = day - (365 * year + div(year, 4) - div(year, 100))
    month = div(5 * day + 2, 153)

    %Date{
      year: cycle * 400 + year + div(month, 10),
      month: rem(month + 2, 12) + 1,
      day: day - div(153 * month + 2, 5) + 1
    }
  end

  def seconds_of_day(%{hour: hour, minute: minute, second: second}), do: hour * 3600 + minute * 60 + second
  def microseconds_of_day(%{microsecond: {part, _}} = time), do: seconds_of_day(time) * 1_000_000 + part
  def seconds(naive), do: days(naive) * 86_400 + seconds_of_day(naive)
  def microseconds(%{microsecond: {part, _}} = naive), do: seconds(naive) * 1_000_000 + part

  def time(microseconds, precision) do
    microseconds = Integer.mod(microseconds, 86_400_000_000)
    seconds = div(microseconds, 1_000_000)

    %Time{
      hour: div(seconds, 3600),
      minute: rem(div(seconds, 60), 60),
      second: rem(seconds, 60),
      microsecond: {rem(microseconds, 1_000_000), precision}
    }
  end

  def naive(microseconds, precision),
    do:
      NaiveDateTime.new!(date(Integer.floor_div(microseconds, 86_400_000_000)), time(microseconds, precision))

  def unix_epoch, do: 62_167_219_200

  def order(same, same), do: :eq
  def order(left, right), do: if(left < right, do: :lt, else: :gt)

  # Returns the microseconds to add and the precision of the sum. `larger` are the allowed units above a second.
  def addend(amount, unit, {_, precision}, larger) when is_integer(amount) do
    cond do
      unit in larger -> {amount * seconds_in(unit) * 1_000_000, precision}
      unit == :second -> {amount * 1_000_000, precision}
      unit == :millisecond -> {amount * 1000, max(precision, 3)}
      true -> {System.convert_time_unit(amount, unit!(unit, larger), :microsecond), 6}
    end
  end

  # `difference` takes a unit of System. Whole seconds round down, and the larger units then round towards zero.
  def difference(unit, larger, difference) do
    if unit in larger, do: div(difference.(:second), seconds_in(unit)), else: difference.(unit)
  end

  def seconds_in(:week), do: 604_800
  def seconds_in(:day), do: 86_400
  def seconds_in(:hour), do: 3600
  def seconds_in(:minute), do: 60
  def seconds_in(:second), do: 1

  def unit!(unit, larger) do
    units = larger ++ [:second, :millisecond, :microsecond, :nanosecond]

    if unit not in units and not (is_integer(unit) and unit > 0) do
      expected = Enum.map_join(units, ", ", &inspect/1)

      raise ArgumentError,
            "unsupported time unit. Expected #{expected}, or a positive integer, got #{inspect(unit)}"
    end

    unit
  end

  # The day is cut to the length of the new month.
  def shift_months(%{year: year, month: month, day: day} = date, duration) do
    months = (year + duration.year) * 12 + month - 1 + duration.month
    {year, month} = {Integer.floor_div(months, 12), Integer.mod(months, 12) + 1}
    %{date | year: year, month: month, day: min(day, days_in_month(year, month))}
  end

  # As `addend/4`, for the part of a duration that has a fixed length.
  def duration_addend(%{microsecond: {part, precision}} = duration, {_, before}) do
    seconds = (duration.week * 7 + duration.day) * 86_400 + seconds_of_day(duration)
    {seconds * 1_000_000 + part, if(part == 0, do: before, else: precision)}
  end

  def ok!({:ok, value}, _failure), do: value
  def ok!({:error, reason}, failure), do: raise(ArgumentError, "#{failure.()}, reason: #{inspect(reason)}")

  def sigil(text, type, parse),
    do:
      ok!(parse.(String.replace_suffix(text, " Calendar.ISO", "")), fn ->
        "cannot parse #{inspect(text)} as #{type} for Calendar.ISO"
      end)

  def iso!(Calendar.ISO), do: Calendar.ISO

  def iso!(calendar), do: :elixir.unsupported("the calendar #{inspect(calendar)}")
end

# Reading and writing ISO 8601. `format` is `:extended` or `:basic`, which has no separators.
defmodule :elixir_iso8601 do
  def digits(number, count) when number < 0, do: "-" <> digits(-number, count)
  def digits(number, count), do: String.pad_leading(Integer.to_string(number), count, "0")

  def date(%{year: year, month: month, day: day}, format),
    do: Enum.join([digits(year, 4), digits(month, 2), digits(day, 2)], separator(format, "-"))

  def time(%{hour: hour, minute: minute, second: second, microsecond: microsecond}, format),
    do: Enum.map_join([hour, minute, second], separator(format, ":"), &digits(&1, 2)) <> fraction(microsecond)

  def fraction({_, 0}), do: ""
  def fraction({part, precision}), do: "." <> binary_part(digits(part, 6), 0, precision)

  def offset(seconds, format) do
    minutes = div(abs(seconds), 60)
    sign = if seconds < 0, do: "-", else: "+"
    sign <> digits(div(minutes, 60), 2) <> separator(format, ":") <> digits(rem(minutes, 60), 2)
  end

  defp separator(:extended, text), do: text
  defp separator(:basic, _text), do: ""

  def parse_date(text) do
    case read_date(text, :extended) do
      {[year, month, day], ""} -> Date.new(year, month, day)
      _ -> {:error, :invalid_format}
    end
  end

  def parse_time(text) do
    case read_time(String.replace_prefix(text, "T", ""), :extended) do
      {[hour, minute, second], microsecond, _offset} -> Time.new(hour, minute, second, microsecond)
      _ -> {:error, :invalid_format}
    end
  end

  # The offset is in seconds, or nil when the text has none.
  def parse_naive(text, format) do
    with {[year, month, day], <<mark, rest::binary>>} when mark in [?T, ?\s] <- read_date(text, format),
         {[hour, minute, second], microsecond, offset} <- read_time(rest, format),
         {:ok, naive} <- NaiveDateTime.new(year, month, day, hour, minute, second, microsecond) do
      {:ok, naive, offset}
    else
      {:error, reason} -> {:error, reason}
      _ -> {:error, :invalid_format}
    end
  end

  defp read_date(text, format) do
    {sign, text} = read_sign(text)

    with {[year, month, day], rest} <- read_fields(text, [4, 2, 2], separator(format, "-"), []),
         do: {[sign * year, month, day], rest}
  end

  def read_sign("-" <> rest), do: {-1, rest}
  def read_sign("+" <> rest), do: {1, rest}
  def read_sign(text), do: {1, text}

  defp read_time(text, format) do
    with {fields, rest} <- read_fields(text, [2, 2, 2], separator(format, ":"), []),
         {microsecond, rest} <- read_fraction(rest),
         {:ok, offset} <- read_offset(rest),
         do: {fields, microsecond, offset}
  end

  defp read_fields(text, [], _separator, fields), do: {:lists.reverse(fields), text}

  defp read_fields(text, [size | sizes], separator, fields) do
    prefix = if fields == [], do: "", else: separator
    skipped = byte_size(prefix)

    with <<^prefix::binary-size(skipped), field::binary-size(size), rest::binary>> <- text,
         {_, ""} <- read_digits(field) do
      read_fields(rest, sizes, separator, [String.to_integer(field) | fields])
    else
      _ -> :error
    end
  end

  def read_digits(text, read \\ "")

  def read_digits(<<digit, rest::binary>>, read) when digit in ?0..?9,
    do: read_digits(rest, read <> <<digit>>)

  def read_digits(rest, read), do: {read, rest}

  def read_fraction(<<mark, text::binary>>) when mark in [?., ?,] do
    case read_digits(text) do
      {"", _} -> :error
      {read, rest} -> {{String.to_integer(binary_part(read <> "00000", 0, 6)), min(byte_size(read), 6)}, rest}
    end
  end

  def read_fraction(text), do: {{0, 0}, text}

  defp read_offset(""), do: {:ok, nil}
  defp read_offset("Z"), do: {:ok, 0}
  defp read_offset("-00:00"), do: :error
  defp read_offset(<<_, _, _>> = hours), do: read_offset(hours <> "00")

  defp read_offset(<<sign, text::binary>>) when sign in [?+, ?-] do
    case read_fields(text, [2, 2], if(byte_size(text) == 5, do: ":", else: ""), []) do
      {[hours, minutes], ""} when hours < 24 and minutes < 60 ->
        {:ok, (hours * 60 + minutes) * if(sign == ?+, do: 60, else: -60)}

      _ ->
        :error
    end
  end

  defp read_offset(_text), do: :error
end
