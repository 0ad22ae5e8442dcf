# Evaluated code, and what it shares with the process that evaluates it.
Process.put(:before, 1)
System.put_env("FLAVOUR", "mint")

Code.eval_string("""
defmodule Shared do
  @seen {Process.get(:before), System.get_env("FLAVOUR")}
  Process.put(:after, 2)
  Process.delete(:before)
  Application.put_env(:shared, :key, 3)
  def seen, do: @seen
end
""")

IO.inspect({apply(Shared, :seen, []), Process.get(:before), Process.get(:after)})
IO.inspect(Application.get_env(:shared, :key))

Code.string_to_quoted!(":named_" <> "later")
IO.inspect(String.to_existing_atom("named_" <> "later"))

IO.inspect(Code.eval_string("case 1 do\n 1 -> x = \";\\n\"; # one;\n x <> \"\";\n 2 -> :b\nend"))
IO.inspect(for term <- [[], [1]], do: match?(quote(do: []), term))

for source <- ["defmodule Broken do def f, do: g() end", "g()"] do
  try do
    Code.eval_string(source)
  rescue
    error in CompileError -> IO.puts(error.description)
  end
end

defmodule Shape do
  @callback area() :: number
  @callback name() :: atom
  @optional_callbacks name: 0
end

ExUnit.start(autorun: false)

ExUnit.CaptureIO.capture_io(:stderr, fn -> Code.compile_string("defmodule Dot do @behaviour Shape end") end)
|> then(&Regex.scan(~r/function .*/, &1))
|> IO.inspect()

# Names that would be code in another language stay names.
odd = :"a\"]);throw(\""
IO.inspect(Code.eval_quoted({:__block__, [], [{:=, [], [{odd, [], nil}, odd]}, {:%{}, [], [{odd, 1}]}]}))
