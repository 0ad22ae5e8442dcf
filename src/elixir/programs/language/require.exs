defmodule Parity do
  def forgetful(number), do: Integer.is_even(number)

  def careful(number) do
    require Integer
    Integer.is_even(number)
  end
end

IO.inspect(Parity.careful(2))

try do
  Parity.forgetful(2)
rescue
  error in UndefinedFunctionError -> IO.inspect({error.module, error.function, error.arity})
end
