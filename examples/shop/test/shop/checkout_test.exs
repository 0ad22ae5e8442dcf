defmodule Shop.CheckoutTest do
  use ExUnit.Case
  alias Shop.Checkout

  test "charges for the items in the cart" do
    Checkout.add(1, :tea)
    Checkout.add(1, :coffee)
    assert Checkout.pay(1) == {:ok, %{customer: 1, total: 825}}
  end
end
