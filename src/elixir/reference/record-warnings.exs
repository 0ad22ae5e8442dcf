# Prints Elixir's warnings for a file in lints/cases/, as `LINE: MESSAGE` with the first line of each message.
# Usage: elixir record-warnings.exs NAME.exs > NAME.out
[path] = System.argv()
{_, diagnostics} = Code.with_diagnostics(fn -> Code.compile_string(File.read!(path), Path.basename(path)) end)

for(%{position: position, message: message} <- diagnostics) do
  {with({line, _column} <- position, do: line), message |> String.split("\n") |> hd()}
end
|> Enum.sort()
|> Enum.each(fn {line, message} -> IO.puts("#{line}: #{message}") end)
