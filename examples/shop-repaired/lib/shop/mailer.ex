defmodule Shop.Mailer do
  @moduledoc "Sends receipts in the background, and tells `listener` about each."

  def send_receipt(order, listener \\ nil) do
    Task.Supervisor.start_child(Shop.Mailers, fn ->
      # The sleep stands for the mail server.
      Process.sleep(30)
      if listener, do: send(listener, {:sent, order.customer})
    end)

    :ok
  end
end
