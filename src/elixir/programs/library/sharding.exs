keys = [:ann, :é, "bob", "a key of more than twelve bytes", 7, -7, 2 ** 70, 1.5, {:user, 1}, ~c"chars", [:a, 300 | 1], [], %{id: [1]}, <<1::3>>]
IO.inspect(Enum.map(keys, &:erlang.phash2/1))
IO.inspect(Enum.group_by(keys, &:erlang.phash2(&1, 4)))
IO.inspect({:erlang.crc32(["he", "llo"]), :erlang.adler32("hello")})
IO.inspect(Enum.sort(keys))
