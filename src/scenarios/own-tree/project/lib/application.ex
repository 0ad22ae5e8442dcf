defmodule Harbour.Application do
  use Application
  alias Harbour.{Crane, Dock, Log}

  @options [strategy: :rest_for_one, max_restarts: 8]

  def start(_type, _args) do
    children = [
      Log,
      Supervisor.child_spec({Log, :off}, id: :unused),
      Enum.map(1..Application.fetch_env!(:harbour, :cranes), &{Crane, &1}),
      docks(Application.get_env(:harbour, :docks)),
      if(System.get_env("HARBOUR_RADAR"), do: {Crane, :radar}),
      {Task.Supervisor, name: Harbour.Tasks},
      {DynamicSupervisor, name: Harbour.Ships, max_restarts: 1},
      %{id: :gate, start: {Supervisor, :start_link, [[{Crane, 9}], [strategy: :one_for_one]]}, type: :supervisor}
    ]

    children |> List.flatten() |> Enum.reject(&is_nil/1) |> Supervisor.start_link([name: Harbour] ++ @options)
  end

  defp docks([]), do: []
  defp docks([{name, _} = dock | rest]), do: [Supervisor.child_spec({Dock, dock}, id: name) | docks(rest)]
end
