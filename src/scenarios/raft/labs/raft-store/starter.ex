# A key-value store on Raft. The state machine is here; bring your election from the previous
# lab and add the log.
defmodule Store do
  use GenServer
  use MABEAM.Lab, id: "raft-store"

  defstruct [:peers, role: :follower, lists: %{}]

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :store)

  # MABEAM.Disk.put(key, value) and MABEAM.Disk.get(key, default) keep data across a crash.
  # A key is an atom or a string; a value is any term.
  @impl true
  def init(config), do: {:ok, %Store{peers: config.peers}}

  @impl true
  def handle_call(request, _from, %{role: :leader} = state) do
    # Your task: put the request in the log and return {:noreply, state}. Once it is committed,
    # run it and answer with GenServer.reply(from, result).
    {result, lists} = run(state.lists, request)
    {:reply, result, %{state | lists: lists}}
  end

  def handle_call(_request, _from, state), do: {:reply, {:error, :not_leader}, state}

  # Your task: messages from peers, sent with GenServer.cast({:store, peer}, message).
  @impl true
  def handle_cast(_message, state), do: {:noreply, state}

  # Your task: the election timeout and the heartbeat.
  @impl true
  def handle_info(_message, state), do: {:noreply, state}

  # The state machine: gives the reply to a request, and the next lists.
  defp run(lists, {:get, key}), do: {{:ok, Map.get(lists, key, [])}, lists}

  # Your task: a client may send the same append several times.
  defp run(lists, {:append, key, value, _client, _seq}) do
    {:ok, Map.update(lists, key, [value], &(&1 ++ [value]))}
  end
end
