ExUnit.start(autorun: false)

defmodule CartTest do
  use ExUnit.Case
  @moduletag :cart

  setup context do
    :ok
  end

  describe "a cart" do
    @tag :slow
    test "answers", %{cart: cart, owner: owner} do
      assert {:ok, total} = total(cart)
      assert {:ok, count} = total(cart)
      assert count > 0
      assert_receive {:added, item, price} when price > 0
      assert_received {:removed, ^count, removed}
      assert removed
      refute_received {:failed, _reason}
      assert match?({:ok, n} when n > 0, total(cart))
      assert_raise ArgumentError, fn -> total(:none) end
    end
  end

  defp total(cart), do: Function.identity(cart)
  defp forgotten, do: 1
end
