for name <- [:md5, :sha, :sha224, :sha256, :sha384, :sha512, :ripemd160] do
  IO.puts(Base.encode16(:crypto.hash(name, ["é", ?a, [""]])))
  IO.puts(Base.encode16(:crypto.mac(:hmac, name, String.duplicate("k", 200), "")))
end

:sha256
|> :crypto.hash_init()
|> :crypto.hash_update("a")
|> :crypto.hash_update(~c"b")
|> :crypto.hash_final()
|> IO.inspect()

IO.inspect({:crypto.macN(:hmac, :sha, "k", "d", 4), :crypto.pbkdf2_hmac(:sha, "pass", "salt", 3, 25)})
IO.inspect({:crypto.exor(<<1, 2>>, [3, 4]), :crypto.hash_equals("a", "a"), :crypto.hash_equals("a", "b")})
IO.inspect({:crypto.mod_pow(5, <<1, 0>>, 1009), :crypto.mod_pow(4, 2, 8), :crypto.bytes_to_integer(<<1, 0>>)})
IO.inspect({:erlang.adler32(:erlang.adler32("ab"), "c"), :erlang.adler32("abc"), :erlang.crc32("abc")})

for call <- [
      fn -> :crypto.hash(:sha, [256]) end,
      fn -> :crypto.hash_equals("a", "") end,
      fn -> :crypto.exor("a", "") end
    ] do
  try do
    call.()
  rescue
    error -> IO.inspect(error.__struct__)
  end
end
