first_negative = fn numbers -> Enum.each(numbers, &if(&1 < 0, do: throw({:negative, &1}))) end
IO.inspect(first_negative.([1, 2]))
IO.inspect(first_negative.([1, -2]))
