rows = [{"Widget", 3, 4.5}, {"Gadget with a long name", 12, 0.125}, {"Gizmo", 12345, 1999.999}]
:io.format("~-12s ~4s ~10s~n~28c~n", ["item", "qty", "price", ?-])
for {name, count, price} <- rows, do: :io.format("~-12s ~4B ~10.2f~n", [name, count, price])
IO.puts(:io_lib.format("~2..0B:~2..0B ~.16B ~8.2.0B ~e ~ts", [9, 5, 48879, 5, 1234.5, "naïve"]))
:io.format("~p ~w~n", [{:ok, ~c"text", "bytes", [1.5, Foo], %{key: nil}}, ~c"text"])

prices = Enum.map(rows, &elem(&1, 2))
mean = Enum.sum(prices) / length(prices)
deviation = :math.sqrt(Enum.sum_by(prices, &((&1 - mean) ** 2)) / length(prices))
IO.inspect({mean, Float.round(deviation, 3), :erlang.float_to_binary(mean, decimals: 1)})
