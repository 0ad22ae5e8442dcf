IO.inspect(for _ <- 1..3, do: System.unique_integer([:positive, :monotonic]))
{first, second} = {System.unique_integer(), :erlang.unique_integer([:positive])}
Process.send_after(self(), :later, 10)
IO.inspect({first < 0, second > 0, first != System.unique_integer()})
IO.inspect(System.unique_integer([:monotonic]))
IO.inspect(Task.await(Task.async(fn -> System.unique_integer([:monotonic, :positive]) end)))

IO.inspect(for size <- [0, 1, 7, 16, 10_000], do: byte_size(:crypto.strong_rand_bytes(size)))
IO.inspect(1..1000 |> Enum.uniq_by(fn _ -> :crypto.strong_rand_bytes(8) end) |> length())
IO.inspect(:crypto.strong_rand_bytes(10_000) |> :binary.bin_to_list() |> Enum.uniq() |> length())

for size <- [-1, 1.0, :many] do
  try do
    :crypto.strong_rand_bytes(size)
  rescue
    error -> IO.inspect(error.__struct__)
  end
end
