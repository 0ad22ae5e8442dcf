start = ~D[2024-01-31]

for month <- 0..3 do
  due = Date.shift(start, month: month)
  IO.puts("#{due} #{Calendar.strftime(due, "%a %-d %B")}, day #{Date.day_of_year(due)}, after #{Date.diff(due, start)} days")
end

february = Date.range(~D[2024-02-01], Date.end_of_month(~D[2024-02-01]))
IO.inspect({february, Enum.count(february, &(Date.day_of_week(&1) in 1..5)), ~D[2024-02-29] in february})
IO.inspect(Enum.sort([~D[2024-02-01], ~D[2023-12-31], ~D[2024-01-15]], Date))
IO.inspect({Date.new(2023, 2, 29), Date.from_iso8601("2023-2-1"), :calendar.iso_week_number({2021, 1, 3})})
