count = 2
total = dbg(count * 21, print_location: false)
[3, 1, 2] |> Enum.sort() |> Enum.map(&(&1 + total)) |> dbg(print_location: false, charlists: :as_lists)
dbg(count > 5 || total, print_location: false)
IO.puts([IO.ANSI.green(), "passed", IO.ANSI.reset()])
IO.puts(IO.ANSI.format([:red, :bright, "failed"], true))
IO.puts(IO.ANSI.format([:red, "plain"], false))
