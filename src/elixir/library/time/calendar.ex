defmodule Calendar do
  def truncate({_, _}, :second), do: {0, 0}
  def truncate({part, precision}, :millisecond), do: {div(part, 1000) * 1000, min(precision, 3)}
  def truncate({_, _} = microsecond, :microsecond), do: microsecond

  def strftime(value, format, options \\ []) when is_map(value) and is_binary(format) do
    months = ~w(January February March April May June July August September October November December)
    days = ~w(Monday Tuesday Wednesday Thursday Friday Saturday Sunday)

    defaults = %{
      preferred_date: "%Y-%m-%d",
      preferred_time: "%H:%M:%S",
      preferred_datetime: "%Y-%m-%d %H:%M:%S",
      am_pm_names: &Atom.to_string/1,
      month_names: &Enum.at(months, &1 - 1),
      day_of_week_names: &Enum.at(days, &1 - 1),
      abbreviated_month_names: &binary_part(Enum.at(months, &1 - 1), 0, 3),
      abbreviated_day_of_week_names: &binary_part(Enum.at(days, &1 - 1), 0, 3)
    }

    options =
      Enum.reduce(options, defaults, fn {key, option}, options ->
        is_map_key(options, key) ||
          raise(ArgumentError, "unknown option #{inspect(key)} given to Calendar.strftime/3")

        %{options | key => option}
      end)

    write(format, value, options)
  end

  defp write("", _value, _options), do: ""
  defp write("%" <> rest, value, options), do: directive(rest, nil, nil, value, options)
  defp write(<<byte, rest::binary>>, value, options), do: <<byte>> <> write(rest, value, options)

  defp directive("-" <> rest, nil, width, value, options), do: directive(rest, "", width, value, options)
  defp directive("_" <> rest, nil, width, value, options), do: directive(rest, " ", width, value, options)
  defp directive("0" <> rest, nil, nil, value, options), do: directive(rest, "0", nil, value, options)

  defp directive(<<digit, rest::binary>>, pad, width, value, options) when digit in ?0..?9,
    do: directive(rest, pad, (width || 0) * 10 + digit - ?0, value, options)

  defp directive(<<letter, _::binary>>, _pad, width, _value, _options)
       when letter in ~c"cxX" and width != nil,
       do: :elixir.unsupported("a width for %#{<<letter>>}")

  defp directive(<<letter::utf8, rest::binary>>, pad, width, value, options) do
    text =
      case field(letter, value, options) do
        {:fixed, text} ->
          text

        {:name, text} ->
          padded(text, width || 0, pad || " ")

        {sign, number, digits} ->
          sign <> padded(Integer.to_string(number), width || digits, pad || "0")

        {number, digits} when number < 0 ->
          "-" <> padded(Integer.to_string(-number), width || digits, pad || "0")

        {number, digits} ->
          padded(to_string(number), width || digits, pad || "0")
      end

    text <> write(rest, value, options)
  end

  defp directive("", _pad, _width, _value, _options), do: raise(ArgumentError, "invalid strftime format: %")

  defp padded(text, _width, ""), do: text
  defp padded(text, width, pad), do: String.pad_leading(text, width, pad)

  defp field(?a, value, options),
    do: name(options.abbreviated_day_of_week_names, Date.day_of_week(value), value)

  defp field(?A, value, options), do: name(options.day_of_week_names, Date.day_of_week(value), value)
  defp field(?b, value, options), do: name(options.abbreviated_month_names, value.month, value)
  defp field(?B, value, options), do: name(options.month_names, value.month, value)
  defp field(?p, value, options), do: {:name, String.upcase(half_of_day(value, options))}
  defp field(?P, value, options), do: {:name, String.downcase(half_of_day(value, options))}
  defp field(?Z, value, _options), do: {:name, Map.get(value, :zone_abbr, "")}
  defp field(?c, value, options), do: preferred(:preferred_datetime, value, options)
  defp field(?x, value, options), do: preferred(:preferred_date, value, options)
  defp field(?X, value, options), do: preferred(:preferred_time, value, options)
  defp field(?d, value, _options), do: {value.day, 2}
  defp field(?H, value, _options), do: {value.hour, 2}
  defp field(?I, value, _options), do: {rem(value.hour + 11, 12) + 1, 2}
  defp field(?j, value, _options), do: {Date.day_of_year(value), 3}
  defp field(?m, value, _options), do: {value.month, 2}
  defp field(?M, value, _options), do: {value.minute, 2}
  defp field(?q, value, _options), do: {Date.quarter_of_year(value), 0}
  defp field(?S, value, _options), do: {value.second, 2}
  defp field(?u, value, _options), do: {Date.day_of_week(value), 0}
  defp field(?y, value, _options), do: {rem(value.year, 100), 2}
  defp field(?Y, value, _options), do: {value.year, 4}
  defp field(?%, _value, _options), do: {"%", 0}
  defp field(?s, %{utc_offset: _} = value, _options), do: {:fixed, to_string(DateTime.to_unix(value))}
  defp field(?s, value, options), do: field(?s, DateTime.from_naive!(value, "Etc/UTC"), options)

  defp field(?f, value, _options) do
    {part, precision} = value.microsecond
    {:fixed, binary_part(:elixir_iso8601.digits(part, 6), 0, max(precision, 1))}
  end

  defp field(?z, %{utc_offset: utc, std_offset: std}, _options) do
    <<sign::binary-size(1), digits::binary>> = :elixir_iso8601.offset(utc + std, :basic)
    {sign, String.to_integer(digits), 4}
  end

  defp field(?z, _value, _options), do: {:fixed, ""}

  defp field(letter, _value, _options),
    do: raise(ArgumentError, "invalid strftime format: %#{<<letter::utf8>>}")

  defp name(names, key, value),
    do: {:name, if(is_function(names, 2), do: names.(key, value), else: names.(key))}

  defp half_of_day(value, options),
    do: elem(name(options.am_pm_names, if(value.hour > 11, do: :pm, else: :am), value), 1)

  defp preferred(key, value, options) do
    format =
      Map.fetch!(options, key) || raise(ArgumentError, "tried to format #{key} within another #{key} format")

    {:fixed, write(format, value, %{options | key => nil})}
  end

  def get_time_zone_database,
    do: Application.get_env(:elixir, :time_zone_database, Calendar.UTCOnlyTimeZoneDatabase)

  def put_time_zone_database(database), do: Application.put_env(:elixir, :time_zone_database, database)
end

defmodule Calendar.ISO do
  def leap_year?(year) when is_integer(year), do: :elixir_calendar.leap_year?(year)
  def days_in_month(year, month) when is_integer(year), do: :elixir_calendar.days_in_month(year, month)
  def valid_date?(year, month, day), do: match?({:ok, _}, Date.new(year, month, day))

  def valid_time?(hour, minute, second, microsecond),
    do: match?({:ok, _}, Time.new(hour, minute, second, microsecond))

  def months_in_year(year) when is_integer(year), do: 12
  def day_of_year(year, month, day), do: Date.day_of_year(Date.new!(year, month, day))
  def quarter_of_year(year, month, day), do: Date.quarter_of_year(Date.new!(year, month, day))
  def day_of_week(year, month, day, first), do: {Date.day_of_week(Date.new!(year, month, day), first), 1, 7}

  def date_to_string(year, month, day, format \\ :extended),
    do: Date.to_iso8601(Date.new!(year, month, day), format)

  def parse_date(text), do: with({:ok, date} <- Date.from_iso8601(text), do: {:ok, Date.to_erl(date)})

  def time_to_string(hour, minute, second, microsecond, format \\ :extended),
    do: Time.to_iso8601(Time.new!(hour, minute, second, microsecond), format)

  def parse_time(text),
    do: with({:ok, t} <- Time.from_iso8601(text), do: {:ok, {t.hour, t.minute, t.second, t.microsecond}})
end

# Local time is UTC.
defmodule :calendar do
  def universal_time, do: NaiveDateTime.to_erl(NaiveDateTime.utc_now())
  def local_time, do: universal_time()
  def system_time_to_universal_time(time, unit), do: NaiveDateTime.to_erl(DateTime.from_unix!(time, unit))
  def is_leap_year(year), do: Calendar.ISO.leap_year?(year)
  def last_day_of_the_month(year, month), do: Calendar.ISO.days_in_month(year, month)
  def valid_date({year, month, day}), do: valid_date(year, month, day)
  def valid_date(year, month, day), do: Calendar.ISO.valid_date?(year, month, day)
  def day_of_the_week({year, month, day}), do: day_of_the_week(year, month, day)
  def day_of_the_week(year, month, day), do: Date.day_of_week(Date.new!(year, month, day))
  def date_to_gregorian_days({year, month, day}), do: date_to_gregorian_days(year, month, day)
  def date_to_gregorian_days(year, month, day), do: Date.to_gregorian_days(Date.new!(year, month, day))
  def gregorian_days_to_date(days), do: Date.to_erl(Date.from_gregorian_days(days))

  def datetime_to_gregorian_seconds({date, time}),
    do: date_to_gregorian_days(date) * 86_400 + time_to_seconds(time)

  def gregorian_seconds_to_datetime(seconds),
    do: NaiveDateTime.to_erl(NaiveDateTime.from_gregorian_seconds(seconds))

  def time_to_seconds({hour, minute, second}), do: hour * 3600 + minute * 60 + second

  def seconds_to_time(seconds) when seconds in 0..86_399,
    do: Time.to_erl(Time.from_seconds_after_midnight(seconds))

  def seconds_to_daystime(seconds),
    do: {Integer.floor_div(seconds, 86_400), seconds_to_time(Integer.mod(seconds, 86_400))}

  # A week belongs to the year of its Thursday.
  def iso_week_number({_, _, _} = date) do
    thursday = Date.add(Date.beginning_of_week(Date.from_erl!(date)), 3)
    {thursday.year, div(Date.day_of_year(thursday) + 6, 7)}
  end

  def iso_week_number, do: iso_week_number(elem(local_time(), 0))
  def system_time_to_local_time(time, unit), do: system_time_to_universal_time(time, unit)
  def universal_time_to_local_time({_, _} = datetime), do: datetime
  def local_time_to_universal_time_dst({_, _} = datetime), do: [datetime]

  def now_to_datetime({mega, seconds, _}),
    do: system_time_to_universal_time(mega * 1_000_000 + seconds, :second)

  def now_to_universal_time(now), do: now_to_datetime(now)
  def now_to_local_time(now), do: now_to_datetime(now)

  def time_difference(earlier, later),
    do: seconds_to_daystime(datetime_to_gregorian_seconds(later) - datetime_to_gregorian_seconds(earlier))
end
