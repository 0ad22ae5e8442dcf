x = 0
IO.inspect({{x = 1, x}, x})
IO.inspect([x = 2, x = x + 5])
IO.inspect(x)
if x > 0, do: x = :hidden
before = fn -> x end
x = x * 10
IO.inspect({before.(), x})
IO.inspect(with(y <- x = 3, do: {x, y}))
IO.inspect(for(x <- 1..3, y = x * x, y > 1, do: {x, y}))
{x, ^x} = {:new, 60}
IO.inspect(binding() |> Keyword.delete(:before))

trace = fn value ->
  IO.write("#{value} ")
  value
end

_ = {trace.(1), [trace.(2) | trace.(3)], trace.(4) + trace.(5), "#{trace.(6)}#{trace.(7)}"}
_ = trace.(false) && trace.(:skipped)
_ = trace.(nil) || trace.(8)
IO.puts("")
