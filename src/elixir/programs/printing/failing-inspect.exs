defmodule Fragile do
  defstruct []
end

defimpl Inspect, for: Fragile do
  def inspect(_fragile, _opts), do: raise("two\nlines")
end

[struct(Fragile)] |> inspect() |> String.split("Stacktrace:") |> hd() |> String.trim() |> IO.puts()

try do
  inspect({struct(Fragile)}, safe: false)
rescue
  error in Inspect.Error -> IO.puts(Exception.message(error))
end

IO.inspect([%{__struct__: Date}, %{__struct__: MapSet}])
