defmodule Broadcast do
  @moduledoc "Each node sends every new message to each peer, until the peer acknowledges it."
  use GenServer
  use MABEAM.Lab, id: "reliable-broadcast"

  @resend_ms 100

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :broadcast)

  @impl true
  def init(config) do
    :timer.send_interval(@resend_ms, :send)
    {:ok, %{delivered: MapSet.new(), unacked: Map.new(config.peers, &{&1, []})}}
  end

  @impl true
  def handle_call({:broadcast, message}, _from, state) do
    {:reply, :ok, state |> deliver([message]) |> enqueue([message])}
  end

  @impl true
  def handle_cast({:data, peer, messages}, state) do
    GenServer.cast({:broadcast, peer}, {:ack, node(), messages})
    fresh = Enum.reject(messages, &(&1 in state.delivered))
    {:noreply, state |> deliver(fresh) |> enqueue(fresh)}
  end

  def handle_cast({:ack, peer, messages}, state) do
    {:noreply, update_in(state.unacked[peer], &(&1 -- messages))}
  end

  @impl true
  def handle_info(:send, state) do
    for {peer, messages} <- state.unacked, messages != [] do
      GenServer.cast({:broadcast, peer}, {:data, node(), messages})
    end

    {:noreply, state}
  end

  defp deliver(state, messages) do
    Enum.each(messages, &GenServer.call(:inbox, {:deliver, &1}))
    %{state | delivered: Enum.into(messages, state.delivered)}
  end

  defp enqueue(state, messages) do
    %{state | unacked: Map.new(state.unacked, fn {peer, queue} -> {peer, queue ++ messages} end)}
  end
end
