defmodule Shop.Payments.Card do
  @behaviour Shop.Payments

  @impl true
  def charge(cents), do: if(cents <= 100_000, do: :ok, else: {:error, :over_limit})
end
