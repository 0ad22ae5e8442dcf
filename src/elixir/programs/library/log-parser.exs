pattern = ~r/^(?<time>\d\d:\d\d) \s+ \[(?<level>\w+)\] \s+ (?<text>.*?) (?:\s in \s (?<ms>\d+)ms)?$/x

entries =
  for line <- ["09:15 [info] GET /a in 12ms", "09:16  [error] mail to ann@example.org failed", "noise", "09:20 [info] GET /b in 30ms"],
      entry = Regex.named_captures(pattern, line),
      do: entry

IO.inspect(entries)
IO.inspect(for(%{"ms" => ms} when ms != "" <- entries, do: String.to_integer(ms)) |> Enum.sum())
IO.inspect(Enum.map(entries, &String.to_existing_atom(&1["level"])) == [:info, :error, :info])
IO.puts(Regex.replace(~r/(\w)\w*@([\w.]+)/, Enum.at(entries, 1)["text"], "\\1***@\\2"))
IO.puts(String.replace("snake_case_name", ~r/_./, &String.upcase(String.last(&1))))
IO.inspect({String.split("a1b22c", ~r/\d+/, include_captures: true), Regex.run(~r/é{,2}\101/u, "éééA", return: :index)})
