defmodule Maker do
  def adder(step), do: fn value -> value + step end
end

defmodule Blamed do
  defexception [:message]
  def blame(exception, stacktrace), do: {%{exception | message: "with a hint"}, stacktrace}
end

info = Function.info(Maker.adder(2))
IO.inspect({Keyword.keys(info), Keyword.take(info, [:module, :arity, :env, :type])})
IO.inspect(String.starts_with?("#{info[:name]}", "-adder/1-fun-"))
IO.inspect({:erlang.fun_info(&Enum.map/2), Function.info(&Enum.map/2, :index)})

try do
  Function.info(&Enum.map/2, :colour)
rescue
  error -> IO.inspect(error.__struct__)
end

IO.inspect({Exception.blame(:error, Blamed.exception([]), []), Exception.blame(:exit, :normal, [])})
