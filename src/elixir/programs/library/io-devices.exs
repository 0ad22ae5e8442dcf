attempt = fn call ->
  try do
    IO.inspect(call.())
  rescue
    error -> IO.inspect(error.__struct__)
  end
end

{:ok, device} = StringIO.open("één\r\ntwo\nthree", capture_prompt: true)
IO.inspect({IO.getn(device, "> ", 2), IO.gets(device, "? "), IO.getn(device, ""), IO.gets(device, "")})
IO.puts(device, [?é, "!"])
IO.inspect(device, %{a: 1}, label: "map")
IO.binwrite(device, <<233>>)
:io.format(device, "~w~n", [:ok])
IO.inspect({StringIO.contents(device), StringIO.flush(device), IO.getn(device, "", 9), IO.gets(device, "")})

IO.inspect(
  StringIO.open("é\nb\nc", &[IO.binread(&1, 1), IO.binread(&1, :line), IO.read(&1, :eof), IO.read(&1, :eof)])
)

IO.inspect(StringIO.close(device))
attempt.(fn -> IO.write(device, "late") end)
attempt.(fn -> IO.read(device, :line) end)
attempt.(fn -> Enum.to_list(IO.stream(device, :line)) end)
attempt.(fn -> IO.puts(:no_such_device, "a") end)

StringIO.open("a\nb\nc", fn device ->
  device |> IO.stream(:line) |> Stream.map(&String.upcase/1) |> Enum.into(IO.stream(device, :line))
  StringIO.contents(device)
end)
|> IO.inspect()

IO.inspect(StringIO.open("abcde", &Enum.to_list(IO.binstream(&1, 2))))
IO.inspect(StringIO.open(<<255>>, &IO.read(&1, 1)))
