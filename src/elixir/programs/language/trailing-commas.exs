box = %{width: 1}

IO.inspect(%{box |
  width: 3, # the last field
})

IO.inspect(%Date{~D[2020-01-01] | month: 2, day: 3,})
IO.inspect(%{box | width: %{box | width: ",}",},})
IO.puts("#{%{box | width: 4,}.width}")
IO.inspect({box[:width,], %{[a: 1] => 2}[a: 1,], %{box | :width => 5,}})

for text <- ["%{a | b: 1,,}", "%{,}", "f(1,)", "a[,]", "{a | b: 1,}"],
    do: IO.inspect(elem(Code.string_to_quoted(text), 0))
