# As in Elixir without a time zone database, only "Etc/UTC" can be looked up.
defmodule DateTime do
  @enforce_keys [
    :year,
    :month,
    :day,
    :hour,
    :minute,
    :second,
    :time_zone,
    :zone_abbr,
    :utc_offset,
    :std_offset
  ]
  defstruct [
    :year,
    :month,
    :day,
    :hour,
    :minute,
    :second,
    :time_zone,
    :zone_abbr,
    :utc_offset,
    :std_offset,
    microsecond: {0, 0},
    calendar: Calendar.ISO
  ]

  def utc_now(calendar_or_unit \\ Calendar.ISO)

  def utc_now(unit) when unit in [:native, :microsecond, :millisecond, :second],
    do: utc_now(unit, Calendar.ISO)

  def utc_now(calendar), do: utc_now(:microsecond, calendar)
  def utc_now(unit, calendar), do: from_unix!(System.os_time(unit), unit, calendar)

  def now(zone), do: shift_zone(utc_now(), zone)

  def now!(zone),
    do: :elixir_calendar.ok!(now(zone), fn -> "cannot get current datetime in #{inspect(zone)} time zone" end)

  def new(%Date{} = date, %Time{} = time, zone \\ "Etc/UTC"),
    do: from_naive(NaiveDateTime.new!(date, time), zone)

  def new!(date, time, zone \\ "Etc/UTC"),
    do:
      :elixir_calendar.ok!(new(date, time, zone), fn ->
        "cannot build datetime with #{inspect(date)} and #{inspect(time)}"
      end)

  def __sigil__(text) do
    :elixir_calendar.sigil(text, "UTC DateTime", fn text ->
      with {:ok, datetime, offset} <- from_iso8601(text),
           do: if(offset == 0, do: {:ok, datetime}, else: {:error, :non_utc_offset})
    end)
  end

  ## Time zones

  def from_naive(naive, "Etc/UTC"), do: {:ok, utc(to_naive(naive))}

  def from_naive(%{calendar: _}, zone) do
    zone!(zone, Calendar.get_time_zone_database())
    {:error, :utc_only_time_zone_database}
  end

  def from_naive!(naive, zone),
    do:
      :elixir_calendar.ok!(from_naive(naive, zone), fn -> "cannot convert #{inspect(naive)} to datetime" end)

  def shift_zone(%{time_zone: zone} = datetime, zone), do: {:ok, datetime}

  def shift_zone(%{time_zone: _} = datetime, zone),
    do: from_naive(NaiveDateTime.add(datetime, -offset(datetime)), zone)

  def shift_zone!(datetime, zone),
    do:
      :elixir_calendar.ok!(shift_zone(datetime, zone), fn ->
        "cannot shift #{inspect(datetime)} to #{inspect(zone)} time zone"
      end)

  defp utc(naive),
    do:
      Map.merge(naive, %{
        __struct__: DateTime,
        time_zone: "Etc/UTC",
        zone_abbr: "UTC",
        utc_offset: 0,
        std_offset: 0
      })

  defp offset(%{utc_offset: utc, std_offset: std}), do: utc + std

  ## Conversions

  def from_unix(time, unit \\ :second, calendar \\ Calendar.ISO) when is_integer(time) do
    :elixir_calendar.iso!(calendar)

    microseconds =
      System.convert_time_unit(time, unit, :microsecond) + :elixir_calendar.unix_epoch() * 1_000_000

    per_second = System.convert_time_unit(1, :second, unit)
    naive = :elixir_calendar.naive(microseconds, Enum.find(0..5, 6, &(10 ** &1 == per_second)))
    if naive.year in -9999..9999, do: {:ok, utc(naive)}, else: {:error, :invalid_unix_time}
  end

  def from_unix!(time, unit \\ :second, calendar \\ Calendar.ISO) do
    case from_unix(time, unit, calendar) do
      {:ok, datetime} -> datetime
      {:error, _} -> raise ArgumentError, "invalid Unix time #{time}"
    end
  end

  def from_iso8601(text, format_or_calendar \\ Calendar.ISO)

  def from_iso8601(text, format) when format in [:basic, :extended],
    do: from_iso8601(text, Calendar.ISO, format)

  def from_iso8601(text, calendar), do: from_iso8601(text, calendar, :extended)

  def from_iso8601(text, calendar, format) when is_binary(text) do
    :elixir_calendar.iso!(calendar)

    with {:ok, naive, offset} <- :elixir_iso8601.parse_naive(text, format),
         do:
           if(offset,
             do: {:ok, utc(NaiveDateTime.add(naive, -offset)), offset},
             else: {:error, :missing_offset}
           )
  end

  def from_gregorian_seconds(seconds, microsecond \\ {0, 0}, calendar \\ Calendar.ISO),
    do: utc(NaiveDateTime.from_gregorian_seconds(seconds, microsecond, calendar))

  def to_gregorian_seconds(%{time_zone: _, microsecond: {part, _}} = datetime),
    do: {:elixir_calendar.seconds(datetime) - offset(datetime), part}

  def to_unix(%{utc_offset: _} = datetime, unit \\ :second) do
    {seconds, part} = to_gregorian_seconds(datetime)
    System.convert_time_unit((seconds - :elixir_calendar.unix_epoch()) * 1_000_000 + part, :microsecond, unit)
  end

  def to_date(datetime), do: NaiveDateTime.to_date(datetime)
  def to_time(datetime), do: NaiveDateTime.to_time(datetime)
  def to_naive(datetime), do: NaiveDateTime.new!(to_date(datetime), to_time(datetime))

  def truncate(%DateTime{} = datetime, precision),
    do: %{datetime | microsecond: Calendar.truncate(datetime.microsecond, precision)}

  def to_string(%{time_zone: "Etc/UTC"} = datetime), do: NaiveDateTime.to_string(datetime) <> "Z"

  def to_string(%{time_zone: zone, zone_abbr: abbreviation} = datetime),
    do:
      NaiveDateTime.to_string(datetime) <>
        :elixir_iso8601.offset(offset(datetime), :extended) <> " #{abbreviation} #{zone}"

  def to_iso8601(%{time_zone: zone} = datetime, format \\ :extended, offset \\ nil)
      when format in [:basic, :extended] do
    offset = offset || offset(datetime)
    suffix = if zone == "Etc/UTC" and offset == 0, do: "Z", else: :elixir_iso8601.offset(offset, format)
    NaiveDateTime.to_iso8601(NaiveDateTime.add(datetime, offset - offset(datetime)), format) <> suffix
  end

  ## Arithmetic

  def add(%{time_zone: zone} = datetime, amount, unit \\ :second) when is_integer(amount) do
    :elixir_calendar.ok!(from_naive(NaiveDateTime.add(datetime, amount, unit), zone), fn ->
      "cannot add #{amount} #{unit} to #{inspect(datetime)} (with time zone database Calendar.UTCOnlyTimeZoneDatabase)"
    end)
  end

  def shift(%{time_zone: zone} = datetime, duration) do
    :elixir_calendar.ok!(from_naive(NaiveDateTime.shift(datetime, duration), zone), fn ->
      "cannot shift #{inspect(datetime)} to #{inspect(Duration.new!(duration))} (with time zone database Calendar.UTCOnlyTimeZoneDatabase)"
    end)
  end

  def diff(%{utc_offset: _} = left, %{utc_offset: _} = right, unit \\ :second) do
    :elixir_calendar.unit!(unit, [:day, :hour, :minute])
    microseconds = to_unix(left, :microsecond) - to_unix(right, :microsecond)

    :elixir_calendar.difference(
      unit,
      [:day, :hour, :minute],
      &System.convert_time_unit(microseconds, :microsecond, &1)
    )
  end

  def compare(%{utc_offset: _} = left, %{utc_offset: _} = right),
    do: :elixir_calendar.order(to_gregorian_seconds(left), to_gregorian_seconds(right))

  def before?(left, right), do: compare(left, right) == :lt
  def after?(left, right), do: compare(left, right) == :gt

  def convert(value, calendar), do: {:ok, convert!(value, calendar)}
  def convert!(%{calendar: _} = value, calendar), do: tap(value, fn _ -> :elixir_calendar.iso!(calendar) end)

  ## With a time zone database

  def now(zone, database), do: now(zone!(zone, database))
  def now!(zone, database), do: now!(zone!(zone, database))
  def new(date, time, zone, database), do: new(date, time, zone!(zone, database))
  def new!(date, time, zone, database), do: new!(date, time, zone!(zone, database))
  def from_naive(naive, zone, database), do: from_naive(naive, zone!(zone, database))
  def from_naive!(naive, zone, database), do: from_naive!(naive, zone!(zone, database))
  def shift_zone(datetime, zone, database), do: shift_zone(datetime, zone!(zone, database))
  def shift_zone!(datetime, zone, database), do: shift_zone!(datetime, zone!(zone, database))

  def add(datetime, amount, unit, database),
    do: add(%{datetime | time_zone: zone!(datetime.time_zone, database)}, amount, unit)

  defp zone!(zone, database) when zone == "Etc/UTC" or database == Calendar.UTCOnlyTimeZoneDatabase, do: zone
  defp zone!(_zone, database), do: :elixir.unsupported("the time zone database #{inspect(database)}")
end

defimpl String.Chars, for: DateTime do
  def to_string(datetime), do: DateTime.to_string(datetime)
end

defimpl Inspect, for: DateTime do
  def inspect(%{time_zone: "Etc/UTC", year: year} = datetime, _opts) when year in -9999..9999,
    do: "~U[#{datetime}]"

  def inspect(datetime, _opts), do: "#DateTime<#{datetime}>"
end
