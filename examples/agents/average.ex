# Sensors agree on the average of their readings by gossip
# (the push-sum algorithm).
# Try it: split the network in the first seconds. Each side
# drifts to its own average, and lost messages spoil it.
defmodule Sensor do
  use MABEAM.Agent,
    title: "Agreeing on an average",
    count: 10,
    every_ms: 500

  def init(agent) do
    reading = 10.0 * agent.index + Enum.random(0..9)
    %{reading: reading, sum: reading, weight: 1.0}
  end

  # A sensor that hears from nobody stops, before its
  # weight becomes too small for a float.
  def step(state, _agent) when state.weight < 1.0e-12, do: state

  # Half of the sum and of the weight go to a random peer,
  # so the team's totals never change.
  def step(state, agent) do
    half = %{state | sum: state.sum / 2, weight: state.weight / 2}
    send_to(Enum.random(agent.peers), {:share, half.sum, half.weight})
    half
  end

  def handle_message({:share, sum, weight}, state, _agent) do
    %{state | sum: state.sum + sum, weight: state.weight + weight}
  end

  def fields(state), do: [estimate: estimate(state), reading: state.reading]

  defp estimate(state), do: state.sum / state.weight

  @invariant from_ms: 25_000, healthy_for_ms: 5_000
  def invariant_estimates_are_within_one_percent(states) do
    mean = (states |> Map.values() |> Enum.map(& &1.reading) |> Enum.sum()) / map_size(states)
    {name, worst} = Enum.max_by(states, fn {_name, state} -> abs(estimate(state) - mean) end)

    if abs(estimate(worst) - mean) <= mean / 100,
      do: :ok,
      else: {:error, "#{name} estimates #{Float.round(estimate(worst), 1)}, and the mean is #{Float.round(mean, 1)}"}
  end
end
