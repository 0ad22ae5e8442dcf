import ExUnit.Assertions
ExUnit.start(autorun: false)

show = fn fun ->
  try do
    IO.inspect(fun.())
  rescue
    # Outside a report, ExUnit indents some lines of a message.
    error in ExUnit.AssertionError -> IO.puts(String.replace(String.trim(Exception.message(error)), ~r/^ +/m, ""))
  end
end

one = 1

for fun <- [
      fn -> assert one + 1 == 2 end,
      fn -> assert one + 1 == 3 end,
      fn -> assert one != 1 end,
      fn -> assert one > 2 end,
      fn -> refute one < 2 end,
      fn -> refute one === 1.0 end,
      fn -> assert one in [2, 3] end,
      fn -> assert "a" =~ ~r/b/ end,
      fn -> assert Map.get(%{a: 1}, :a) end,
      fn -> assert Enum.empty?([one]) end,
      fn -> assert one > 0 and is_nil(one) end,
      fn -> refute nil end,
      fn -> refute one, "own message" end,
      fn -> assert({:ok, [^one, two]} = {:ok, [1, 2]}) && two end,
      fn -> assert {:ok, ^one} = Function.identity({:error, 2}) end,
      fn -> assert match?({:ok, n} when n > 1, {:ok, one}) end,
      fn -> refute match?(%{a: _}, %{a: one}) end,
      fn -> assert_raise(ArgumentError, "a", fn -> raise ArgumentError, "a" end) end,
      fn -> assert_raise(ArithmeticError, fn -> div(one, Function.identity(0)) end) end,
      fn -> assert_raise(ArgumentError, fn -> one end) end,
      fn -> assert_raise(ArgumentError, fn -> raise "x" end) end,
      fn -> assert_raise(RuntimeError, ~r/y/, fn -> raise "x" end) end,
      fn ->
        send(self(), {:n, 2})
        assert_receive {:n, n} when n > one
        n
      end,
      fn -> assert_receive {:n, _} end,
      fn -> assert_receive :a, 1, "own message" end,
      fn -> send(self(), {:n, 2}) && assert_received({:n, ^one}) end,
      fn -> refute_received {:n, 3} end,
      fn -> refute_received {:n, _}, "own message" end,
      fn -> assert_in_delta 1.0, 1.1, 0.2 end,
      fn -> assert_in_delta 1, 2, 0.5 end,
      fn -> refute_in_delta 1, 1.25, 0.5 end,
      fn -> {catch_exit(exit(:a)), catch_throw(throw(:b)), catch_error(:erlang.error(:c))} end,
      fn -> catch_exit(one) end,
      fn -> flunk() end
    ],
    do: show.(fun)
