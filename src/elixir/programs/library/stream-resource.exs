pages = fn name ->
  Stream.resource(
    fn -> IO.puts("open #{name}") && 1 end,
    fn
      4 -> {:halt, 4}
      page -> IO.puts("fetch #{name} #{page}") && {[page * 10, page * 10 + 1], page + 1}
    end,
    &IO.puts("close #{name} at #{&1}")
  )
end

IO.inspect(pages.(:a) |> Stream.filter(&(rem(&1, 2) == 1)) |> Enum.take(2))
IO.inspect(Stream.zip(pages.(:b), [:x]) |> Enum.to_list())
IO.inspect(Stream.concat(pages.(:c), pages.(:d)) |> Stream.drop(5) |> Stream.take_while(&(&1 != 11)) |> Enum.to_list())

try do
  pages.(:e) |> Stream.with_index() |> Enum.each(fn {_, index} -> index < 2 or raise "full" end)
rescue
  error -> IO.puts(error.message)
end
