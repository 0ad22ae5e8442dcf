import ExUnit.CaptureIO
ExUnit.start(autorun: false)

IO.inspect(with_io("one\r\ntwo\nrest", fn -> for _ <- 1..4, do: IO.gets("> ") end))
IO.inspect(with_io([input: "één\nb", capture_prompt: false], fn -> {IO.getn("> ", 2), IO.gets("? ")} end))
IO.inspect(with_io(:stdio, "a\nb\nc", fn -> {IO.read(:line), IO.read(:stdio, :eof), IO.read(:line)} end))
IO.inspect(with_io(fn -> IO.gets("name? ") end))
IO.inspect(with_io("x\ny\n", fn -> Task.await(Task.async(fn -> Enum.to_list(IO.stream(:stdio, :line)) end)) end))
IO.inspect(with_io("outer\n", fn -> {with_io("inner\n", fn -> IO.gets("i") end), IO.gets("o")} end))
IO.inspect(with_io(:stderr, fn -> Task.await(Task.async(fn -> IO.puts(:stderr, "wrong") end)) end))
IO.inspect(with_io(:stderr, [input: "unread"], fn -> IO.write(:stderr, "also") end))
