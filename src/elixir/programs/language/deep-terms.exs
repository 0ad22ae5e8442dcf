chain = fn last -> Enum.reduce(1..30_000, last, &{&1, [%{next: &2}]}) end
IO.inspect({chain.(1) == chain.(1.0), chain.(1) === chain.(1.0), chain.(1) < chain.(2), chain.([2]) < chain.({1})})
IO.inspect(MapSet.size(MapSet.new([chain.(:a), chain.(:b), chain.(:a)])))
nested = Enum.reduce(1..30_000, [], &[&2, rem(&1, 10) + ?0])
IO.inspect({IO.iodata_length(nested), length(List.flatten(nested))})
