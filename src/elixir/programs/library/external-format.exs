terms = [
  [0, 255, 256, -1, 2_147_483_647, 2_147_483_648, -2_147_483_649, 2 ** 70],
  {1.5, -0.0, 2.0, :a, :é, nil, true, "", "é", <<5::3>>, <<1, 2::7>>},
  [~c"abc", [], [1 | 2], [256], {}, %{1 => [], "k" => {}}, &Enum.map/2]
]

for term <- terms do
  bytes = :erlang.term_to_binary(term)
  IO.puts(Base.encode16(bytes))
  IO.inspect({:erlang.binary_to_term(bytes) === term, :erlang.external_size(term) >= byte_size(bytes)})
end

deep = Enum.reduce(1..20_000, nil, &{&1, &2})

for term <- [2 ** 3000, Tuple.duplicate(1, 300), List.duplicate(1, 70_000), deep] do
  bytes = :erlang.term_to_binary(term)
  packed = :erlang.term_to_binary(term, [:compressed])

  IO.inspect(
    {:erlang.md5(bytes), byte_size(packed) < byte_size(bytes), :erlang.binary_to_term(packed) == term}
  )
end

copy = &:erlang.binary_to_term(:erlang.term_to_binary(&1))
step = Enum.sum([1, 2])
IO.inspect({copy.(&(&1 + step)).(4), copy.(~D[2020-02-29]), Enum.to_list(copy.(Stream.map(1..2, &(-&1))))})
send(copy.(self()), :arrived)
receive do: (message -> IO.inspect(message))
IO.inspect(is_integer(Process.cancel_timer(copy.(Process.send_after(self(), :never, 5000)))))
IO.inspect(:erlang.binary_to_term(<<131, 100, 0, 1, 233, 0>>, [:used]))

for {bytes, options} <- [
      {"", []},
      {<<130, 106>>, []},
      {<<131, 109, 0, 0, 0, 9, 1>>, []},
      {<<131, 108, 255, 255, 255, 255>>, []},
      {<<131, 116, 2::32, 97, 1, 106, 97, 1, 106>>, []},
      {<<131, 80, 9::32, 1, 2, 3>>, []},
      {<<131, 119, 3, 113, 122, 113>>, [:safe]}
    ] do
  try do
    IO.inspect(:erlang.binary_to_term(bytes, options))
  rescue
    ArgumentError -> IO.puts("refused")
  end
end
