defmodule Shop.MailerTest do
  use ExUnit.Case

  test "sends a receipt" do
    Shop.Mailer.send_receipt(%{customer: 7, total: 330}, self())
    Process.sleep(100)
    assert_received {:sent, 7}
  end
end
