source = fn name, last ->
  Stream.resource(
    fn -> IO.write("open #{name}, ") && 0 end,
    &if(&1 == last, do: raise("no"), else: {[&1], &1 + 1}),
    &IO.write("close #{name} at #{&1}, ")
  )
end

cases = [
  first: fn -> source.(:a, nil) |> Stream.zip(source.(:b, 0)) |> Enum.to_list() end,
  later: fn -> Stream.zip([source.(:a, nil), source.(:b, 2), source.(:c, nil)]) |> Enum.to_list() end,
  unread: fn -> Stream.zip([source.(:a, 0), source.(:b, nil)]) |> Enum.to_list() end,
  empty: fn -> Stream.zip([], source.(:b, nil)) |> Enum.to_list() end,
  zipper: fn -> Stream.zip_with(source.(:a, nil), source.(:b, nil), &div/2) |> Enum.to_list() end,
  enum: fn -> Enum.zip(source.(:a, nil), source.(:b, 1)) end,
  enum_with: fn -> Enum.zip_with([source.(:a, nil), source.(:b, 1)], & &1) end,
  enum_reduce: fn -> Enum.zip_reduce(source.(:a, nil), source.(:b, 1), 0, &(&1 + &2 + &3)) end,
  cycle: fn -> source.(:a, 2) |> Stream.cycle() |> Enum.take(5) end,
  inner: fn -> source.(:a, nil) |> Stream.flat_map(fn _ -> source.(:b, 1) end) |> Enum.to_list() end,
  concat: fn -> Stream.concat(source.(:a, 1), source.(:b, nil)) |> Enum.to_list() end,
  chunks: fn -> source.(:a, 3) |> Stream.chunk_every(2) |> Stream.with_index() |> Enum.to_list() end
]

for {name, run} <- cases do
  IO.write("#{name}: ")

  try do
    IO.inspect(run.())
  catch
    kind, _ -> IO.puts(kind)
  end
end

forms = [
  transform: Stream.transform([1], 0, &{[&1], &2}),
  flat_map: Stream.flat_map([1], &[&1]),
  concat: Stream.concat([1], [2]),
  into: Stream.into([1], []),
  zip: Stream.zip([1], [2]),
  take_last: Stream.take([1], -1),
  take: Stream.take([1], 1),
  drop_last: Stream.drop([1], -1),
  chunk_every: Stream.chunk_every([1], 1),
  with_index: Stream.with_index([1]),
  uniq: Stream.uniq([1]),
  scan: Stream.scan([1], &+/2),
  intersperse: Stream.intersperse([1], 0)
]

IO.inspect(for {name, stream} <- forms, is_function(stream), do: name)
