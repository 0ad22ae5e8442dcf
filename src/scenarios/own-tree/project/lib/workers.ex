defmodule Harbour.Worker do
  defmacro __using__(options) do
    quote do
      use GenServer, unquote(options)

      def start_link(argument), do: GenServer.start_link(__MODULE__, argument)
      def init(:off), do: :ignore
      def init(argument), do: {:ok, argument}
    end
  end
end

defmodule Harbour.Log do
  use Harbour.Worker, restart: :temporary, shutdown: :brutal_kill
end

defmodule Harbour.Crane do
  use Harbour.Worker, shutdown: 250

  def child_spec(number), do: Supervisor.child_spec(super(number), id: :"crane_#{number}")
end

defmodule Harbour.Dock do
  use Supervisor, restart: :transient

  def start_link(dock), do: Supervisor.start_link(__MODULE__, dock)

  def init({name, options}) do
    berths =
      for number <- 1..options[:berths] do
        %{id: :"#{name}_#{number}", start: {Agent, :start_link, [fn -> number end]}}
        |> Map.put(:restart, Keyword.get(options, :mode, :permanent))
      end

    Supervisor.init(berths, strategy: :one_for_all, max_restarts: 2 * length(berths), max_seconds: 7)
  end
end
