decoders = %{
  null: nil,
  float: &{:float, &1},
  integer: &{:integer, &1},
  string: &String.upcase/1,
  object_push: &[{String.to_atom(&1), &2} | &3],
  object_finish: &{Enum.reverse(&1), &2}
}

IO.inspect(:json.decode(~s( {"a": [1, -2.5, 1e3, 2E-1, null, true, "x"], "b": {}} ), :acc, decoders))
IO.inspect(:json.decode("[[], [1, 2]] [3]", 0, %{array_start: &(&1 + 10), array_push: &(&1 + &2), array_finish: &{&1, &2 + 1}}))
IO.inspect(:json.decode(~s({"a": null, "a": 2}), :ok, %{}))
IO.inspect(JSON.decode("[null, 1.5]x", :ok, float: & &1))

for text <- ["", "[1,", "[1,]", "{1: 2}", "nul!", "[nul!, 1, 2]"] do
  IO.inspect(JSON.decode(text, :ok, []))
  IO.inspect(try(do: :json.decode(text, :ok, %{}), catch: (:error, reason -> reason)))
end

IO.inspect(try(do: :json.decode("1", :ok, %{integer: &throw/1}), catch: (thrown -> thrown)))
