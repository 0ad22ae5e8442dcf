defmodule Shop.Application do
  use Application

  @impl true
  def start(_type, _args) do
    children = [
      supervisor(Shop.Catalog.Supervisor, [Shop.Stock, Shop.Prices]),
      supervisor(Shop.Orders.Supervisor, [Shop.Orders, Shop.Checkout])
    ]

    Supervisor.start_link(children, strategy: :one_for_one, name: Shop.Supervisor)
  end

  defp supervisor(name, children) do
    options = [strategy: :one_for_one, name: name]
    %{id: name, type: :supervisor, start: {Supervisor, :start_link, [children, options]}}
  end
end
