defmodule Functions do
  @on_load :load
  defmacro checked(value), do: check(value)
  defmacrop calls_helper, do: quote(do: helper())

  def run, do: {called(), &captured/0, &captured_twice/0, calls_helper(), optional(1), 1 |> piped}
  defp spare, do: {only_from_spare(), &captured_twice/0}
  defp only_from_spare, do: 1
  defp recursive(0), do: 0
  defp recursive(n), do: recursive(n - 1)
  defp never_optional(a, b \\ 1), do: {a, b}
  defp called, do: 1
  defp captured, do: 1
  defp captured_twice, do: 1
  defp check(value), do: value
  defp helper, do: 1
  defp load, do: :ok
  defp piped(n), do: n
  defp optional(a, b \\ default()), do: {a, b}
  defp default, do: 1
end

defmodule Greeter do
  defmacro __using__(_) do
    quote do
      defp generated, do: 1
      def greet, do: greeting()
      def kind(:base), do: 1
      def other, do: 1
      def kind(:more), do: 2
      defoverridable greet: 0
    end
  end
end

defmodule Overriding do
  use Greeter
  def greet, do: super()
  defp greeting, do: "hi"
  def kind(:own), do: 3
  def shout, do: loud()
  defp loud, do: 1
  defoverridable loud: 0
  defp loud, do: super() + 1
end
