defmodule Deep.Helper do
  def name, do: :helper
end

defmodule Macros do
  defmacro private, do: quote(do: value = :macro)
  defmacro public, do: quote(do: var!(value) = :macro)
  defmacro scaled(number, factor \\ 2), do: quote(do: unquote(number) * unquote(factor))
  defmacro pair(a, b), do: quote(do: {:pair, unquote(a), unquote(b)})
  defmacro level, do: Module.get_attribute(__CALLER__.module, :level)

  defmacro aliased do
    quote do
      alias Deep.Helper
      Helper.name()
    end
  end

  defmacro while(condition, do: body) do
    quote do
      Enum.reduce_while(Stream.cycle([nil]), :done, fn _, acc ->
        if unquote(condition), do: {:cont, unquote(body) && acc}, else: {:halt, acc}
      end)
    end
  end
end

defmodule User do
  import Macros
  @level 1
  def first, do: level()
  @level 2
  def second, do: level()
  def swap(pair(a, b)), do: pair(b, a)

  def run do
    value = :user
    private()
    IO.inspect(value)
    public()
    IO.inspect({value, scaled(4), scaled(4, 3), aliased(), first(), second(), swap(pair(1, 2))})
    Process.put(:count, 3)
    while(Process.get(:count) > 0, do: IO.inspect(Process.put(:count, Process.get(:count) - 1)))
  end
end

IO.inspect(User.run())
