defmodule IO do
  def puts(item), do: :elixir.write(:stdio, to_string(item) <> "\n")

  def inspect(item) do
    puts(Kernel.inspect(item))
    item
  end
end
