attempt = fn fun ->
  try do
    fun.()
  catch
    :error, reason -> {:error, reason}
  end
end

for text <- [~s({"a": [1, null, 2.0], "b": {"c": null}}), "[1", "[1,x"],
    do: IO.inspect(attempt.(fn -> :json.decode(text) end))

for term <- [[1, :null, nil, "é\n", 1.0e20, true], %{1 => %{a: ~c"ab"}}, {1}, <<255>>],
    do: IO.inspect(attempt.(fn -> IO.iodata_to_binary(:json.encode(term)) end))

encoder = fn
  nil, _encoder -> "null"
  {key, value}, encoder -> :json.encode_key_value_list([{key, value}], encoder)
  other, encoder -> :json.encode_value(other, encoder)
end

IO.puts(:json.encode([nil, {:a, nil}], encoder))
