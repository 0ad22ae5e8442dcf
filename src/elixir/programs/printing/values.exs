defmodule Account do
  @derive {Inspect, except: [:password]}
  defstruct [:name, :password, roles: []]
end

defmodule Plain do
  defstruct z: 1, a: [2]
end

defmodule Money do
  defstruct [:cents]

  defimpl Inspect do
    import Inspect.Algebra
    def inspect(%{cents: cents}, opts), do: concat(["#Money<", to_doc(cents / 100, opts), ">"])
  end
end

IO.inspect([struct(Account, name: "ann"), struct(Plain), struct(Money, cents: 250), %{__struct__: Plain}])
IO.inspect(Enum.to_list(1..120))
IO.inspect(Enum.map(1..4, &Enum.to_list(&1..40)))
IO.inspect(Enum.to_list(1..40), limit: 3, label: "first")
IO.inspect(Enum.to_list(1000..1030), label: "a rather long label before the value")
IO.inspect(for n <- 0..110, into: <<>>, do: <<n>>)
IO.inspect([1.0e15, 1.0e16, 100_000.0, 0.0001, 0.001, 1.5e-7, -0.0, 123_456_789.125, 1 / 3])
IO.puts("#{100_000.0} #{100.0} #{1.0e15} #{0.0001} #{12_345_678.0}")
IO.inspect([:a?, :"a-b", :+, :"::", :..., :"=>", :Upper, :"Elixir.x", Elixir, :é, :"", :a@b, :"^^^", :\\, :%{}])
IO.inspect([{:"a b", 1}, {:+, 2}, {:Up, 3}, {nil, 4}])
IO.inspect([{Enum, 1}])
IO.inspect(["\#{x} \"q\" \\ \n\t\e", <<0>>, "é\u00a0\u200b", <<255, 3::3>>, [1 | 2], [?a, ?"], {}, %{}])
IO.inspect("a\0\x01\xff", binaries: :as_strings)
IO.inspect([255, -3, "ab"], base: :hex)
IO.inspect("abcdef", printable_limit: 3)
IO.inspect({MapSet.new([104, 105]), 3..1//-1, 1..0//1, &Enum.map/2, &+/2, %{1 => 2, :a => 3}})
IO.inspect([104, 105], charlists: :as_lists)
IO.puts([?a, "b", [?é | "c"]])
