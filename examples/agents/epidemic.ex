# An epidemic on a random network (the SIR model). In each step, an infected person infects each contact with the
# probability `spread`, and recovers for good with the probability `recovery`. Try fewer contacts.
defmodule Person do
  use MABEAM.Agent,
    title: "Epidemic on a network",
    count: :people,
    network: {:random, :contacts},
    parameters: [
      people: [initial: 40, min: 2, max: 200],
      contacts: [initial: 3, min: 1, max: 20],
      spread: [initial: 0.3, min: 0, max: 1],
      recovery: [initial: 0.1, min: 0, max: 1]
    ],
    results: [percent_ever_infected: &percent_ever_infected/1, outbreak_is_over: &over?/1]

  def init(agent), do: %{health: if(agent.index < 2, do: :infected, else: :susceptible)}

  def step(%{health: :infected} = state, agent) do
    for contact <- agent.neighbours, :rand.uniform() < parameter(:spread), do: send_to(contact, :virus)
    if :rand.uniform() < parameter(:recovery), do: %{state | health: :recovered}, else: state
  end

  def step(state, _agent), do: state

  def handle_message(:virus, %{health: :susceptible} = state, _agent), do: %{state | health: :infected}
  def handle_message(:virus, state, _agent), do: state

  defp percent_ever_infected(states),
    do: 100 * Enum.count(states, fn {_, s} -> s.health != :susceptible end) / map_size(states)

  defp over?(states), do: Enum.all?(states, fn {_, s} -> s.health != :infected end)
end
