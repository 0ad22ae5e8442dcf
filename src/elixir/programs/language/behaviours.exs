defmodule Formatter do
  @callback title() :: String.t()
  @callback format(term) :: String.t()
  @callback footer() :: String.t()
  @optional_callbacks footer: 0

  defmacro __using__(_options) do
    quote do
      @behaviour Formatter
      def title, do: __MODULE__ |> Module.split() |> List.last() |> Macro.underscore()
      def format(term), do: inspect(term)
      defoverridable Formatter
    end
  end

  def print(module, term) do
    footer = if Code.ensure_loaded?(module) and function_exported?(module, :footer, 0), do: module.footer()
    IO.puts("#{module.title()}: #{module.format(term)}#{footer}")
  end
end

defmodule Formatter.PlainText do
  use Formatter
end

defmodule Formatter.LoudHTML do
  use Formatter
  @impl true
  def format(nil), do: "NOTHING"
  def format(term), do: term |> super() |> String.upcase()
  @impl true
  def footer, do: "!"
end

alias Formatter.{LoudHTML, PlainText}
for module <- [PlainText, LoudHTML], term <- [nil, {:ok, "x"}], do: Formatter.print(module, term)
IO.inspect({Enum.sort(Formatter.behaviour_info(:callbacks)), Formatter.behaviour_info(:optional_callbacks)})
IO.inspect({LoudHTML.__info__(:functions), LoudHTML.__info__(:attributes)[:behaviour]})
