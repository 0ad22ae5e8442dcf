defmodule Aggregator do
  @moduledoc "Federated learning with the coordinate-wise median of the updates."
  use GenServer
  use MABEAM.Lab, id: "robust-aggregator"
  alias MABEAM.Disk

  @timeout_ms 20

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :aggregator)

  @impl true
  def init(config) do
    model = Disk.get(:model, List.duplicate(0.0, config.size))
    {:ok, %{trainers: config.trainers, model: model}}
  end

  @impl true
  def handle_call(:round, _from, state) do
    {replies, _silent} =
      GenServer.multi_call(state.trainers, :trainer, {:train, state.model}, @timeout_ms)

    updates = for {_trainer, {:ok, update}} <- replies, do: update
    model = apply_updates(state.model, updates)
    Disk.put(:model, model)
    {:reply, {:ok, model}, %{state | model: model}}
  end

  defp apply_updates(model, []), do: model

  defp apply_updates(model, updates) do
    Enum.zip_with([model | updates], fn [weight | changes] -> weight + median(changes) end)
  end

  defp median(values) do
    sorted = Enum.sort(values)
    count = length(sorted)
    (Enum.at(sorted, div(count - 1, 2)) + Enum.at(sorted, div(count, 2))) / 2
  end
end
