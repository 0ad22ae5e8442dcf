IO.inspect(String.replace("Zürich 5€", ~r/[^[:print:]]/u, ""))
IO.inspect(String.replace("¿qué?", ~r/[[:punct:]]/u, ""))

sample = "aÉ5٣_‿ \t\u00a0\u2028\u0085\u00ad\u180e€+¬¿ｆ\u0301\u{1F600}"

for name <- ~w(alpha digit alnum word lower upper space blank punct xdigit cntrl graph print ascii ^graph) do
  found = Regex.scan(Regex.compile!("[[:#{name}:]]", "u"), sample)
  IO.puts("#{name}: #{Enum.map_join(found, " ", fn [<<code::utf8>>] -> Integer.to_string(code, 16) end)}")
end

for {regex, text} <- [
      {~r/(?>a+)ab|(b)/, "aaab"},
      {~r/a++a|\d*+5|x?+y/, "aaa 55 xy"},
      {~r/(?:ab)++ab|c/, "ababc"},
      {~r/price: \K\d+/, "price: 12, price: 3"},
      {~r/a(?i)b(?-i)c|(?i:d)e/, "aBc aBC De DE"},
      {~r/(a(?i)b|c)d/, "Cd cD aBd"},
      {~r/(?s)a.(?-s).|(?m)^b$/, "a\nx\nb\n"},
      {~r/(?:(a)|(b))+/, "ab ba"},
      {~r/(a)?\1b|(?<q>['"]).*?\k<q>/, ~s(b aab 'x"y')},
      {~r/(é)\g{-1}/iu, "éÉ"},
      {~r/(a*)*b|(|c)+d/, "aab ccd"},
      {~r/(?<=ab|c)d|(?<!x|éy)z/u, "abd cd bd xz éyz yz"},
      {~r/(?=(\w+))\w(?!b)/, "ab ac"},
      {~r/|a/, "aa"},
      {~r/\Ga/, "aaba"},
      {~r/(ab){2,3}?|x{,2}y|z{2}|{a/, "ababab xxxy zzz {a"},
      {~r/a.{1,3}?b/u, "aééb aéééééb"},
      {~r/a+.*c/U, "aacc"},
      {~r/\bé\w*\b|\p{Greek}+|\P{L}\PL/u, "été réé αβ 12"},
      {~r/[]a-c\-\d][^\W_]\Q.*\E+/, "]x.** -_.*"},
      {~r/\x41\101\cJ\R\h/, "AA\n\r\n\t"},
      {~r/ a \  b # [comment
          c+ /x, "a bcc"},
      {~r/\xe9|[^a]/i, <<201, ?A>>},
      {~r/\s+$|\w+@/, "a  b c@  \n"}
    ] do
  IO.inspect(Regex.scan(regex, text), label: inspect(regex.source))
end

for options <- [[], [trim: true], [parts: 3], [include_captures: true]],
    do: IO.inspect(Regex.split(~r/,*/, "a,,b,c", options))

invalid = ~W"( ) [a a** a{3,2} (?<n>a)(?<n>b) \1 [b-a] (?<=a+)b [[:foo:]] \p{Foo} \y (?z) [\w-.] [:alpha:] ^* a{2}{3}"
for source <- invalid, do: IO.inspect(with({:ok, _} <- Regex.compile(source), do: :ok), label: source)

# At its match limit, a search ends without a further match.
runaway = String.duplicate("a", 40) <> "!"
IO.inspect(Regex.scan(~r/x|(a+)+$|!/, "x" <> runaway))
IO.inspect(Regex.run(~r/^(a+)+$|!/, "aaaaaaaaaaaa!"))
IO.inspect(Regex.match?(~r/^(?:a|b)*$/, String.duplicate("ab", 20_000)))
IO.inspect(Regex.match?(~r/.*x/, String.duplicate("ab", 100_000)))

# A text that lacks a character of every match is searched once, not from each position.
IO.inspect(Regex.match?(~r/a.*(x)y?/, String.duplicate("ab", 100_000)))
IO.inspect(Regex.scan(~r/a.?(?:x|y)z*é{0,1}(?!q)|k/u, "ax aby k"))
IO.inspect(Regex.scan(~r/(a.)+é/u, "abé é acadé ab"))
