Logger.configure(level: :none)

defmodule Shop.Application do
  use Application
  @retries Application.compile_env(:shop, :retries, 3)

  @impl true
  def start(type, argument) do
    IO.inspect({type, argument, @retries})
    stock = %{id: :stock, start: {Agent, :start_link, [fn -> Application.fetch_env!(:shop, :stock) end, [name: :stock]]}}
    Supervisor.start_link([stock], strategy: :one_for_one, name: Shop.Supervisor)
  end

  @impl true
  def stop(_state), do: IO.puts("stopped")
end

:application.load({:application, :base, []})
:application.load({:application, :shop, mod: {Shop.Application, [:open]}, applications: [:logger, :base], env: [stock: 5]})
IO.inspect(Application.start(:shop))
IO.inspect(Application.ensure_all_started(:shop))
IO.inspect({Agent.get(:stock, & &1), Application.start(:shop), Application.ensure_started(:shop)})
IO.inspect({Application.stop(:shop), Process.whereis(:stock), Application.stop(:shop)})

Application.put_env(:shop, :stock, 9)
Application.start(:shop)
IO.inspect(Agent.get(:stock, & &1))
Application.delete_env(:shop, :stock)
IO.inspect({Application.get_env(:shop, :stock, :none), Application.fetch_env(:shop, :stock), Application.get_all_env(:shop)})
Process.exit(Process.whereis(Shop.Supervisor), :kill)
started? = fn -> List.keymember?(Application.started_applications(), :shop, 0) end
Stream.interval(30) |> Stream.take(1000) |> Enum.find(fn _ -> not started?.() end)
IO.inspect(started?.())
