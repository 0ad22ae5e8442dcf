defmodule Shop.Payments do
  @moduledoc "Charges through the backend that the configuration names."

  @callback charge(cents :: non_neg_integer) :: :ok | {:error, atom}

  def charge(cents), do: Application.fetch_env!(:shop, :payments).charge(cents)
end
