ExUnit.start(autorun: false)

defmodule Typed do
  type = quote(do: integer)
  @type t :: unquote(type)
  result = quote(do: atom)
  @callback run() :: unquote(result)
  text = "Text."
  @doc text
  def located(line, file, context), do: quote(line: line, file: file, context: context, do: 1)
end

defmodule Server do
  require Logger
  require Record
  require EEx
  restart = :temporary
  use GenServer, restart: restart
  fields = [a: 1]
  defstruct fields
  Record.defrecordp(:point, x: 0)
  target = Kernel
  defdelegate abs(n), to: target
  EEx.function_from_string(:def, :page, "<%= title(name) %>", [:name])
  defp title(name), do: name
  def init(x), do: {:ok, point(x: x)}
  def logs(level, a, b, c), do: {Logger.info("", a), Logger.log(level, fn -> b end, c: c)}
  def shows(a, options), do: dbg(a, options)
  def raises(module, message, stack), do: reraise(module, message, stack)
  def paths(data, key, value), do: put_in(data[key].field, value)
  def selects(limit), do: :ets.fun2ms(fn {key, n} when n > limit -> key end)
  def spare(unused), do: 1
end

defmodule ServerTest do
  async = true
  use ExUnit.Case, async: async
  setup :first
  setup_all [:second]
  title = "waits"

  test title, %{timeout: timeout, message: message, other: other} do
    assert_receive :a, timeout, message
    refute_received :b, other
  end

  defp first(context), do: context
  defp second(context), do: context
end
