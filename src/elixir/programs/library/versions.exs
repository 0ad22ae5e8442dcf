for text <- ~w(1.2.3 1.0.0-rc.1+b.05 1.0.0-0a.x-y 1.2 01.2.3 1.2.3-01 1.2.3- 1.2.3+ 1.2.3.4 v1.2.3 1.2.-3),
    do: IO.inspect(Version.parse(text), label: text)

~w(1.0.0 1.0.0-rc.1 1.0.0-beta.11 1.0.0-beta.2 1.0.0-alpha.beta 1.0.0-alpha.1 1.0.0-alpha 0.10.0 0.9.9+x)
|> Enum.sort(Version)
|> IO.inspect()

requirements = [
  "~> 2.0",
  "~> 2.1.2",
  "~>2.1.3-dev",
  ">= 2.0.0 and < 2.1.0",
  "== 1.0.0 or > 2.1.0",
  "2.0.0",
  "<= 3.0.0"
]

for requirement <- requirements, pre? <- [true, false] do
  ~w(1.0.0 2.0.0 2.0.5 2.1.2 2.1.6-dev 2.2.0-dev 2.2.0 3.0.0-rc.0 3.0.0)
  |> Enum.filter(&Version.match?(&1, requirement, allow_pre: pre?))
  |> Enum.join(" ")
  |> IO.inspect(label: requirement)
end

for text <- ["", ">= 1.0", "~> 1", "1.0.0 and", "=> 1.0.0"], do: IO.inspect(Version.parse_requirement(text))
IO.inspect(Version.parse_requirement!("~> 1.2"))
IO.puts(Version.parse!("1.0.0-rc.1+b"))
IO.inspect(Version.match?(System.version(), ">= 1.14.0"))

for call <- [fn -> Version.compare("1", "1.0.0") end, fn -> Version.match?("1.0.0", "1") end] do
  try do
    call.()
  rescue
    error -> IO.puts(Exception.format_banner(:error, error))
  end
end

defmodule Built do
  @facts {:erlang.system_info(:otp_release), :erlang.system_info(:wordsize), :erlang.memory(:total) > 0}
  def facts, do: @facts
end

IO.inspect(Built.facts())
IO.inspect(Keyword.keys(:erlang.memory()))
{count, ets} = {:erlang.system_info(:process_count), :erlang.memory(:ets)}
spawn(fn -> Process.sleep(1000) end)
:ets.insert(:ets.new(:big, []), for(key <- 1..2000, do: {key, key}))
IO.inspect({:erlang.system_info(:process_count) - count, :erlang.memory(:ets) - ets > 40_000})
{atoms, _} = {:erlang.system_info(:atom_count), :erlang.statistics(:wall_clock)}
for number <- 1..500, do: String.to_atom("made #{number}")
Process.sleep(20)
IO.inspect({:erlang.system_info(:atom_count) - atoms >= 500, elem(:erlang.statistics(:wall_clock), 1) >= 20})
IO.inspect({:os.getenv(~c"NO_SUCH"), :os.putenv(~c"NO_SUCH", ~c"1"), System.get_env("NO_SUCH")})
IO.inspect(for term <- [1, {1, 2}, [1, 2, 3], {[1], {}}], do: :erts_debug.flat_size(term) > 0)
