# A primary-backup store. This one follows the view service, but its primary tells the backup
# nothing.
defmodule Store do
  use GenServer
  use MABEAM.Lab, id: "primary-backup"

  defstruct [
    :lab,
    :boot,
    view: %{number: 0, primary: nil, backup: nil},
    acknowledged: 0,
    lists: %{}
  ]

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :store)

  @impl true
  def init(config) do
    send(self(), :ping)
    {:ok, %Store{lab: config.lab, boot: :rand.uniform(1_000_000_000)}}
  end

  @impl true
  def handle_call(request, _from, state) when state.view.primary == node() do
    # Your task: involve the backup.
    {result, lists} = run(state.lists, request)
    {:reply, result, %{state | lists: lists}}
  end

  def handle_call(_request, _from, state), do: {:reply, {:error, :not_primary}, state}

  @impl true
  def handle_info(:ping, state) do
    Process.send_after(self(), :ping, 50)

    case try_call({:views, state.lab}, {:ping, state.boot, state.acknowledged}) do
      # Your task: a primary may acknowledge a view only when its backup has all the data.
      %{number: number} = view -> {:noreply, %{state | view: view, acknowledged: number}}
      :unreachable -> {:noreply, state}
    end
  end

  # Gives the reply to a request, and the next lists.
  defp run(lists, {:get, key}), do: {{:ok, Map.get(lists, key, [])}, lists}

  # Your task: a client may send the same append several times.
  defp run(lists, {:append, key, value, _client, _seq}) do
    {:ok, Map.update(lists, key, [value], &(&1 ++ [value]))}
  end

  defp try_call(server, request) do
    GenServer.call(server, request, 20)
  catch
    :exit, _reason -> :unreachable
  end
end
