IO.inspect(Process.put(:count, 1))
IO.inspect(Process.put(:count, 2))
Process.put({:user, "ann"}, [1.0, 1])
IO.inspect({Process.get({:user, "ann"}), Process.get(:missing), Process.get(:missing, :default)})
IO.inspect(Process.get_keys(2))
IO.inspect(Task.await(Task.async(fn -> Process.get(:count) end)), label: "in another process")
IO.inspect({Process.delete(:count), Process.delete(:count), :erlang.get(:count)})

defmodule Memo do
  def fib(n) when n < 2, do: n

  def fib(n) do
    with nil <- Process.get({:fib, n}) do
      value = fib(n - 1) + fib(n - 2)
      Process.put({:fib, n}, value)
      value
    end
  end
end

IO.inspect(Memo.fib(120))
