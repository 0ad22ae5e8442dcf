types = [debug: :boolean, max_size: :integer, rate: :float, tag: :keep, verbose: :count, name: :string]
aliases = [v: :verbose, d: :debug, n: :name]

for line <- [
      "--debug file --max-size 3 --rate=-1.5 --tag a --tag 'b c' -- --name",
      "-vvd -n x --no-debug --name y -v - -5",
      "--max-size x --name --debug=maybe --max_size 1 --no-debug=true --rate",
      "--other value --debug --list -x 1 --max-size -2 a\\ b",
      "--qqzz v -y=w z"
    ],
    mode <- [:strict, :switches] do
  IO.inspect(OptionParser.parse(OptionParser.split(line), [{mode, types}, aliases: aliases]))
end

IO.inspect(OptionParser.parse_head(~w(--debug run --name x), strict: types))
IO.inspect(OptionParser.next(~w(--unknown=1 a), strict: types))
IO.inspect(OptionParser.to_argv([max_size: 1, debug: false, name: nil, verbose: 2], switches: types))

try do
  OptionParser.parse!(~w(--max-size x --debgu --zzz -n), strict: types, aliases: aliases)
rescue
  error in OptionParser.ParseError -> IO.puts(error.message)
end
