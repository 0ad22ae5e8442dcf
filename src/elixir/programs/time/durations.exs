trial = Duration.new!(month: 1, day: 2, hour: 12)
IO.inspect({trial, Duration.multiply(trial, -2), Duration.from_iso8601!("PT1M30.5S")})
IO.puts(Duration.to_iso8601(trial) <> " is " <> Duration.to_string(trial))
IO.inspect(NaiveDateTime.shift(~N[2024-01-30 18:00:00], trial))
IO.inspect({to_timeout(minute: 1, second: 30), to_timeout(Duration.new!(hour: 2)), :timer.hms(1, 2, 3)})

try do
  to_timeout(trial)
rescue
  error -> IO.puts(Exception.message(error))
end
