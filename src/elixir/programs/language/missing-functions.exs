# A function that Elixir lacks is an ordinary error, and one that only the simulator lacks seems to exist.
for call <- [fn -> Enum.nothing(1) end, fn -> :lists.nothing() end, fn -> Task.Nothing.run() end] do
  try do
    call.()
  rescue
    error in UndefinedFunctionError -> IO.puts(Exception.message(error))
  end
end

IO.inspect({function_exported?(System, :cmd, 2), function_exported?(System, :cmd, 9)})
IO.inspect(Enum.map([Port, :gen_tcp, Task.Nothing, :nothing], &Code.ensure_loaded?/1))
