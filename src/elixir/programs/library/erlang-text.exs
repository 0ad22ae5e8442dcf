attempt = fn call ->
  try do
    IO.inspect(call.())
  rescue
    error -> IO.inspect(error.__struct__)
  end
end

IO.inspect({:re.run("abcb", "b(c)?", [:global]), :re.run("x", "y"), :re.run("x", "x", capture: :none)})
IO.inspect(:re.run(~c"Ab=1", "(?<key>[a-z]+)=(\\d)", [:caseless, {:capture, [:key, 2], :list}]))
{:ok, pattern} = :re.compile("é+", [:unicode])
IO.inspect({:re.run("aéé", pattern, [{:capture, :first, :binary}]), :re.run("a", pattern, [:global])})
IO.inspect(:re.replace("a-b-c", "(\\w)-", "[&\\1\\&]", [:global, return: :list]))
IO.inspect(for options <- [[], [:trim], [parts: 2]], do: :re.split("a,b,,", "(,)", options))
IO.inspect({:re.split("abc", "", return: :list), :re.run("ab", Regex.re_pattern(~r/b/))})
attempt.(fn -> :re.run("a", "(") end)

for data <- [["é", ?a | "b"], <<?a, 255, ?b>>, <<?a, 0xC3>>, [<<0xC3>>, <<0xA9>>]],
    do: IO.inspect({:unicode.characters_to_binary(data), :unicode.characters_to_list(data)})

IO.inspect(
  {:unicode.characters_to_binary(<<233>>, :latin1),
   :unicode.characters_to_binary("é😀", :utf8, {:utf16, :little})}
)

IO.inspect(
  {:unicode.characters_to_list(<<0, ?a, 0>>, :utf16), :unicode.bom_to_encoding(<<0xEF, 0xBB, 0xBF, 1>>)}
)

IO.inspect(:unicode.characters_to_nfkc_binary("ﬁ²"))
attempt.(fn -> :unicode.characters_to_binary([:a]) end)

IO.inspect(for side <- [:leading, :trailing, :both], do: :string.pad("é", 4, side))

IO.inspect(
  {:string.casefold("Straße"), :string.chomp("a\r\n\n"), :string.prefix(~c"abc", "a"),
   :string.prefix("a", "b")}
)

IO.inspect(
  {:string.replace("a.b.c", ".", "-", :all), :string.find("a.b.c", ".", :trailing),
   :string.to_graphemes("e\u0301a")}
)

IO.inspect(
  {:string.to_float("1.5e2x"), :string.to_float("1"), :string.next_grapheme("ab"), :string.next_codepoint("")}
)

IO.inspect(
  {:string.str(~c"hello", ~c"ll"), :string.right(~c"7", 3, ?0), :string.strip(~c" a ", :left),
   :string.substr(~c"abc", 2, 5)}
)

IO.inspect(
  {:binary.split("a,,b,,", ",", [:global, :trim]), :binary.match("abab", "a", scope: {1, 3}),
   :binary.split("", ",")}
)

IO.inspect({:binary.replace("abab", "a", &(&1 <> &1), [:global]), :binary.split(",a,b", ",", [:trim_all])})

:io.format("~g ~g ~g ~.3g ~.16x ~.16X ~4.*.*B~n", [
  0.5,
  123.456,
  1.0e5,
  0.01,
  255,
  ~c"0x",
  -255,
  ~c"$",
  10,
  ?_,
  7
])

IO.inspect(
  {:io_lib_format.fwrite_g(0.1), :io_lib.printable_list([1]), :io_lib.deep_char_list([?a, [?b]]),
   :io_lib.char_list(1)}
)

IO.inspect(
  for x <- [:math.erf(0.5), :math.erf(-5.5), :math.asinh(-2), :math.acosh(1.5), :math.atanh(0.25)],
      do: Float.round(x, 14)
)

attempt.(fn -> :math.acosh(0.5) end)

IO.inspect(
  {:calendar.now_to_datetime({1577, 836_801, 5}), Calendar.ISO.day_of_week(2020, 1, 1, :default),
   Calendar.ISO.parse_time("01:02:03.4")}
)

IO.inspect(DateTime.shift_zone(~U[2020-01-01 00:00:00Z], "Europe/Paris", Calendar.get_time_zone_database()))

for reference <- ~w(g ./g/ /g //g ?y #s .. ../../../g g/../h g:h .) ++ [""],
    do: IO.puts(URI.merge("http://a/b/c/d;p?q", reference))

for text <- ["https://u@[::1]:8/p?q#f", "/a b", "http://a/>", "http://a:x", "", "//h", "a/é"],
    do: IO.inspect(URI.new(text))

IO.puts(URI.new!("http://a/b/?x=1") |> URI.append_path("/c") |> URI.append_query("y=2"))
attempt.(fn -> URI.merge("/a", "b") end)
attempt.(fn -> URI.new!(">") end)

IO.inspect(
  {apply(String, :strip, [" a "]), apply(Enum, :chunk, [1..5, 2]), apply(Enum, :partition, [1..3, &(&1 > 1)])}
)

packed = :zlib.gzip(List.duplicate("abc", 1000))
IO.inspect({byte_size(packed) < 100, byte_size(:zlib.gunzip(packed)), :zlib.unzip(:zlib.zip(""))})
IO.inspect(:zlib.uncompress(<<120, 156, 75, 76, 74, 6, 0, 2, 77, 1, 39>>))
attempt.(fn -> :zlib.uncompress(<<120, 156, 75, 76, 74, 6, 0, 2, 77, 1, 40>>) end)
attempt.(fn -> :zlib.gunzip("not gzip") end)

for text <-
      ~w(10.0.0.1 127.1 0x7f.010.0.1 1.2.3.256 1.2.3.4.5 :: ::1 1:0:0:2:0:0:0:A ::ffff:1.2.3.4 1::2::3 1:0:2:3:4:5:6:7 1:: x)c do
  address = with {:ok, address} <- :inet.parse_address(text), do: address
  IO.inspect({address, :inet.ntoa(address), elem(:inet.parse_strict_address(text), 0)})
end

from = Enum.sum([1])
IO.inspect({String.slice("abc", from..-1//1), Enum.to_list(from..+2), [max(0, from..-1//-1)]})
IO.inspect({:base64.encode(~c"ab"), :base64.decode_to_string("YW\nI=")})
IO.inspect({:re.split("a1b", "(\\d)|(x)", return: :binary), :re.replace("abc", "b", "\\0", return: :binary)})
IO.inspect({:string.trim("a\r", :trailing, [~c"\r\n"]), :string.trim(" a\r\n"), :string.reverse("ae\u0301")})
IO.inspect({:string.split("aaa", "aa", :trailing), :string.to_float("1,5"), :string.str(~c"a", [])})
