defmodule Purse do
  def report(n), do: "each: " <> line(n)
  def line(n), do: to_string(share(n)) <> " coins"
  def share(n), do: 100 / n

  def passes_on(n), do: report(n)

  def waits(n), do: [after_sleep(n)]

  def after_sleep(n) do
    Process.sleep(1)
    [share(n)]
  end

  def cleans_up(n), do: [with_after(n)]

  def with_after(n) do
    [after_sleep(n)]
  after
    Process.put(:cleaned, true)
  end

  def deep(0), do: [share(0)]
  def deep(n), do: [deep(n - 1)]

  def no_clause(n), do: [positive(n)]
  def positive(n) when n > 0, do: n

  def given(n), do: [raises_with(n)]
  def raises_with(n), do: :erlang.raise(:error, n, [{Purse, :made_up, 0, [line: 1]}])
end

for {name, argument} <- [report: 0, passes_on: 0, waits: 0, cleans_up: 0, deep: 5000, no_clause: 0, given: 0] do
  try do
    apply(Purse, name, [argument])
  rescue
    _ -> IO.inspect(for({Purse, function, _, place} <- __STACKTRACE__, do: {function, place[:line]}), label: name)
  end
end
