# A primary-backup store. The primary forwards each operation, reads included, and answers once
# the backup has it.
defmodule Store.Data do
  defstruct lists: %{}, last_seq: %{}

  def run(data, {:get, key}), do: {{:ok, Map.get(data.lists, key, [])}, data}

  def run(data, {:append, key, value, client, seq}) do
    if seq <= Map.get(data.last_seq, client, 0) do
      {:ok, data}
    else
      lists = Map.update(data.lists, key, [value], &(&1 ++ [value]))
      {:ok, %{data | lists: lists, last_seq: Map.put(data.last_seq, client, seq)}}
    end
  end
end

defmodule Store do
  use GenServer
  use MABEAM.Lab, id: "primary-backup"

  @ping_ms 50
  @timeout_ms 20

  # `in_sync?` says that this primary knows that its backup has the same data.
  defstruct [
    :lab,
    :boot,
    view: %{number: 0, primary: nil, backup: nil},
    acknowledged: 0,
    in_sync?: false,
    data: %Store.Data{}
  ]

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :store)

  @impl true
  def init(config) do
    send(self(), :ping)
    {:ok, %Store{lab: config.lab, boot: :rand.uniform(1_000_000_000)}}
  end

  @impl true
  def handle_call({:backup, number, _message}, _from, state) when number != state.view.number do
    {:reply, :wrong_view, state}
  end

  def handle_call({:backup, _number, {:transfer, data}}, _from, state) do
    {:reply, :ok, %{state | data: data}}
  end

  def handle_call({:backup, _number, {:forward, request}}, _from, state) do
    {_result, data} = Store.Data.run(state.data, request)
    {:reply, :ok, %{state | data: data}}
  end

  def handle_call(request, _from, state) when state.view.primary == node() do
    state = synchronize(state)

    if state.in_sync? and tell_backup(state, {:forward, request}) == :ok do
      {result, data} = Store.Data.run(state.data, request)
      {:reply, result, %{state | data: data}}
    else
      # The backup may or may not have applied the request, so it needs the whole data again.
      {:reply, {:error, :no_backup}, %{state | in_sync?: false}}
    end
  end

  def handle_call(_request, _from, state), do: {:reply, {:error, :not_primary}, state}

  @impl true
  def handle_info(:ping, state) do
    Process.send_after(self(), :ping, @ping_ms)
    answer = try_call({:views, state.lab}, {:ping, state.boot, state.acknowledged})
    {:noreply, state |> adopt_view(answer) |> synchronize()}
  end

  defp adopt_view(state, %{number: number} = view) when number > state.view.number do
    %{state | view: view, in_sync?: false}
  end

  defp adopt_view(state, _answer), do: state

  defp synchronize(%{in_sync?: false} = state) when state.view.primary == node() do
    case tell_backup(state, {:transfer, state.data}) do
      :ok -> %{state | in_sync?: true, acknowledged: state.view.number}
      _failure -> state
    end
  end

  defp synchronize(state), do: state

  defp tell_backup(%{view: %{backup: nil}}, _message), do: :ok

  defp tell_backup(%{view: view}, message) do
    try_call({:store, view.backup}, {:backup, view.number, message})
  end

  defp try_call(server, request) do
    GenServer.call(server, request, @timeout_ms)
  catch
    :exit, _reason -> :unreachable
  end
end
