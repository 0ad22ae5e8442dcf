defmodule ConfigError do
  defexception [:key, :message]

  @impl true
  def exception(key), do: %__MODULE__{key: key, message: "missing #{inspect(key)}"}
end

defmodule Settings do
  def fetch!(options, key) do
    Keyword.fetch!(options, key)
  rescue
    KeyError -> reraise ConfigError, key, __STACKTRACE__
  end
end

id = &Function.identity/1

for action <- [
      fn -> Settings.fetch!([], :port) end,
      fn -> Map.fetch!(id.(%{"a" => 1}), "b") end,
      fn -> %{id.(%{a: 1}) | b: 2} end,
      fn -> id.(%{a: 1}).b end,
      fn -> with :a <- id.(:b), do: 1, else: (:c -> 2) end,
      fn -> id.(&abs/1).(1, 2) end,
      fn -> String.to_existing_atom(id.("never seen before")) end,
      fn -> :erlang.error({:custom, 1}) end
    ] do
  try do
    action.()
  catch
    :error, reason ->
      IO.inspect(reason)
      IO.puts(Exception.format_banner(:error, reason, __STACKTRACE__))
  end
end
