defmodule Shop.MailerTest do
  use ExUnit.Case

  test "sends a receipt" do
    Shop.Mailer.send_receipt(%{customer: 7, total: 330}, self())
    assert_receive {:sent, 7}, 1000
  end
end
