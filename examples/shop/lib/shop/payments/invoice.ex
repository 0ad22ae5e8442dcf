defmodule Shop.Payments.Invoice do
  @behaviour Shop.Payments

  @impl true
  def charge(cents), do: IO.puts("please pay #{cents} cents within 30 days")
end
