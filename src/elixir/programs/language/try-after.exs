defmodule Resource do
  def using(name, fun) do
    IO.puts("open #{name}")
    fun.()
  rescue
    error in [ArithmeticError, KeyError] -> {:rescued, error.__struct__}
  catch
    :exit, reason -> {:exited, reason}
    value when is_integer(value) -> {:caught, value}
  else
    :odd -> raise "from else"
    value -> {:ok, value}
  after
    Enum.each(1..3000, fn _ -> :busy end)
    IO.puts("close #{name}")
  end
end

actions = [
  fn -> Enum.sum(Enum.map(1..5000, & &1)) end,
  fn -> Enum.each(5000..0//-1, &div(1, &1)) end,
  fn -> exit(:tired) end,
  fn -> Resource.using(:inner, fn -> throw(:through) end) end,
  fn -> Enum.each(1..9000, &if(&1 == 8000, do: throw(&1))) end,
  fn -> :odd end
]

for {action, index} <- Enum.with_index(actions) do
  result =
    try do
      Resource.using(index, action)
    catch
      kind, reason -> {kind, reason, index}
    end

  IO.inspect(result)
end
