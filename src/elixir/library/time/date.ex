defmodule Date do
  @enforce_keys [:year, :month, :day]
  defstruct [:year, :month, :day, calendar: Calendar.ISO]

  def new(year, month, day, calendar \\ Calendar.ISO)
      when is_integer(year) and is_integer(month) and is_integer(day) do
    if month in 1..12 and day >= 1 and day <= :elixir_calendar.days_in_month(year, month),
      do: {:ok, %Date{year: year, month: month, day: day, calendar: :elixir_calendar.iso!(calendar)}},
      else: {:error, :invalid_date}
  end

  def new!(year, month, day, calendar \\ Calendar.ISO),
    do: :elixir_calendar.ok!(new(year, month, day, calendar), fn -> "cannot build date" end)

  def utc_today(calendar \\ Calendar.ISO), do: DateTime.to_date(DateTime.utc_now(:second, calendar))
  def __sigil__(text), do: :elixir_calendar.sigil(text, "Date", &from_iso8601/1)

  ## Conversions

  def from_erl({year, month, day}, calendar \\ Calendar.ISO), do: new(year, month, day, calendar)

  def from_erl!(tuple, calendar \\ Calendar.ISO),
    do: :elixir_calendar.ok!(from_erl(tuple, calendar), fn -> "cannot convert #{inspect(tuple)} to date" end)

  def from_iso8601(text, calendar \\ Calendar.ISO) when is_binary(text) do
    :elixir_calendar.iso!(calendar)
    :elixir_iso8601.parse_date(text)
  end

  def from_iso8601!(text, calendar \\ Calendar.ISO),
    do: :elixir_calendar.ok!(from_iso8601(text, calendar), fn -> "cannot parse #{inspect(text)} as date" end)

  def from_gregorian_days(days, calendar \\ Calendar.ISO) when is_integer(days),
    do: %{:elixir_calendar.date(days) | calendar: :elixir_calendar.iso!(calendar)}

  def to_erl(%{year: year, month: month, day: day}), do: {year, month, day}
  def to_gregorian_days(date), do: :elixir_calendar.days(date)
  def to_string(%{calendar: _} = date), do: :elixir_iso8601.date(date, :extended)

  def to_iso8601(date, format \\ :extended) when format in [:basic, :extended],
    do: :elixir_iso8601.date(date, format)

  ## Arithmetic

  def add(%{calendar: _} = date, days), do: :elixir_calendar.date(to_gregorian_days(date) + days)

  def diff(%{calendar: _} = left, %{calendar: _} = right),
    do: to_gregorian_days(left) - to_gregorian_days(right)

  def compare(%{calendar: _} = left, %{calendar: _} = right),
    do: :elixir_calendar.order(to_erl(left), to_erl(right))

  def before?(left, right), do: compare(left, right) == :lt
  def after?(left, right), do: compare(left, right) == :gt

  def shift(%{calendar: _} = date, duration) do
    duration = Duration.__only__(duration, [:year, :month, :week, :day], "date by time")
    add(:elixir_calendar.shift_months(date, duration), duration.week * 7 + duration.day)
  end

  def range(%{calendar: _} = first, %{calendar: _} = last),
    do: range(first, last, if(after?(first, last), do: -1, else: 1))

  def range(%{calendar: _} = first, %{calendar: _} = last, step) when is_integer(step) and step != 0 do
    %Date.Range{
      first: add(first, 0),
      last: add(last, 0),
      first_in_iso_days: to_gregorian_days(first),
      last_in_iso_days: to_gregorian_days(last),
      step: step
    }
  end

  def range(%{calendar: _} = first, %{calendar: _} = last, step) do
    raise ArgumentError,
          "both dates must have matching calendar and the step must be a non-zero integer, got: " <>
            Enum.map_join([first, last, step], ", ", &inspect/1)
  end

  ## Weeks, months and years

  def leap_year?(%{year: year}), do: :elixir_calendar.leap_year?(year)
  def days_in_month(%{year: year, month: month}), do: :elixir_calendar.days_in_month(year, month)
  def months_in_year(%{year: _}), do: 12
  def quarter_of_year(%{month: month}), do: div(month + 2, 3)
  def day_of_year(%{year: year} = date), do: diff(date, new!(year, 1, 1)) + 1
  def year_of_era(%{year: year}), do: if(year > 0, do: {year, 1}, else: {1 - year, 0})
  def day_of_era(%{year: year} = date) when year > 0, do: {to_gregorian_days(date) - 365, 1}
  def day_of_era(date), do: {366 - to_gregorian_days(date), 0}

  def day_of_week(date, starting_on \\ :default),
    do: Integer.mod(to_gregorian_days(date) + 6 - weekday(starting_on), 7) + 1

  def beginning_of_week(date, starting_on \\ :default), do: add(date, 1 - day_of_week(date, starting_on))
  def end_of_week(date, starting_on \\ :default), do: add(date, 7 - day_of_week(date, starting_on))
  def beginning_of_month(%{year: year, month: month}), do: new!(year, month, 1)
  def end_of_month(%{year: year, month: month} = date), do: new!(year, month, days_in_month(date))

  defp weekday(name) when name in [:default, :monday], do: 1
  defp weekday(:tuesday), do: 2
  defp weekday(:wednesday), do: 3
  defp weekday(:thursday), do: 4
  defp weekday(:friday), do: 5
  defp weekday(:saturday), do: 6
  defp weekday(:sunday), do: 7

  def convert(value, calendar), do: {:ok, convert!(value, calendar)}
  def convert!(%{calendar: _} = value, calendar), do: tap(value, fn _ -> :elixir_calendar.iso!(calendar) end)
end

defimpl String.Chars, for: Date do
  def to_string(date), do: Date.to_string(date)
end

defimpl Inspect, for: Date do
  def inspect(%{year: year} = date, _opts) when year in -9999..9999, do: "~D[#{date}]"
  def inspect(date, _opts), do: "Date.new!(#{date.year}, #{date.month}, #{date.day})"
end

defmodule Date.Range do
  @enforce_keys [:first, :last, :first_in_iso_days, :last_in_iso_days, :step]
  defstruct [:first, :last, :first_in_iso_days, :last_in_iso_days, :step]
end

defimpl Enumerable, for: Date.Range do
  def reduce(range, command, fun),
    do: Enumerable.Range.reduce(days(range), command, &fun.(Date.from_gregorian_days(&1), &2))

  def count(range), do: {:ok, Range.size(days(range))}
  def member?(range, %Date{} = date), do: {:ok, Date.to_gregorian_days(date) in days(range)}
  def member?(_range, _other), do: {:ok, false}
  def slice(range), do: {:ok, Range.size(days(range)), &Enum.to_list/1}

  defp days(range), do: range.first_in_iso_days..range.last_in_iso_days//range.step
end

defimpl Inspect, for: Date.Range do
  def inspect(%{first: first, last: last, step: step}, _opts) do
    arguments = if step == 1, do: [first, last], else: [first, last, step]
    "Date.range(#{Enum.map_join(arguments, ", ", &Kernel.inspect/1)})"
  end
end
