defprotocol Row do
  def cells(value)

  defmacro __deriving__(module, options) do
    quote do
      defimpl Row, for: unquote(module) do
        def cells(value), do: Enum.map(unquote(options[:columns]), &Map.fetch!(value, &1))
      end
    end
  end
end

defmodule Account do
  @derive {Row, columns: [:name, :id]}
  @derive {Inspect, except: [:password]}
  @derive {JSON.Encoder, only: [:name]}
  defstruct id: 0, name: "", password: nil
end

account = struct!(Account, id: 7, name: "Zoë", password: "secret")
IO.inspect(account)
IO.inspect(Row.cells(account))
IO.puts(JSON.encode!([account]))
