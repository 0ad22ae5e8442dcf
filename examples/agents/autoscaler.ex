# One agent on each node watches the service's queue, and the team votes on the number of workers.
# Try a surge: press the traffic button, or inject "at 15 s: configure app.traffic = 5".
defmodule Autoscaler do
  use MABEAM.Agent, count: 5, every_ms: 500, title: "Autoscaler"

  def init(_agent), do: %{queue: 0, load: 0.0}

  def step(_state, _agent) do
    workers = variable(:workers)
    queue = metric("app.queue") || 0
    # The share of this node's capacity that the requests since the last step have needed.
    load = metric("app.sent", :rate) / (metric("app.capacity") || 1)
    if queue > 10 and workers < 64, do: propose(:workers, min(2 * workers, 64))
    if queue == 0 and load < 0.3 and workers > 3, do: propose(:workers, max(div(workers, 2), 3))
    %{queue: queue, load: load}
  end

  # Each agent judges a proposal by its own node.
  def handle_vote(%{from: from, to: to}, state, _agent) do
    cond do
      to > from and (metric("app.queue") || 0) == 0 -> {:reject, "my queue is empty"}
      to < from and state.load >= 0.4 -> {:reject, "my node is busy"}
      true -> :accept
    end
  end

  def handle_message({:decided, _outcome}, state, _agent), do: state
end

# The service of request-service.ex. Beside the Autoscaler, the built-in agents leave its workers alone.
defmodule App do
  # Change these lines to describe your service.
  def requests_per_second, do: 75
  def workers, do: [initial: 3, min: 2, max: 64]
  def queue_limit, do: 30
  def retry, do: %{attempts: 2, after_ms: 100}
  def within_ms, do: 400
  # Workers compete, so each one slows the others.
  def work_ms(workers), do: 50 + 4 * workers
end

# The backend queues requests for its workers, and refuses them when the queue is full.
defmodule App.Backend do
  use GenServer

  def start_link(_options), do: GenServer.start_link(__MODULE__, nil, name: __MODULE__)

  @impl true
  def init(nil), do: {:ok, {0, []}}

  @impl true
  def handle_call(:request, from, {busy, queue} = state) do
    if busy < workers() or length(queue) < App.queue_limit(),
      do: {:noreply, start_work(busy, queue ++ [from])},
      else: {:reply, {:error, :refused}, state}
  end

  @impl true
  def handle_info({:done, from}, {busy, queue}) do
    GenServer.reply(from, :ok)
    {:noreply, start_work(busy - 1, queue)}
  end

  defp workers, do: Application.get_env(:app, :workers)

  defp start_work(busy, queue) do
    workers = workers()
    ms = App.work_ms(workers)
    {begun, waiting} = Enum.split(queue, max(0, workers - busy))
    for from <- begun, do: Process.send_after(self(), {:done, from}, round(ms * (0.5 + :rand.uniform())))
    :telemetry.execute([:app, :backend], %{waiting: length(waiting), capacity: 1000 * workers / ms})
    {busy + length(begun), waiting}
  end
end

# A client tries again when the backend refuses its request.
defmodule App.Client do
  def request(attempts \\ App.retry().attempts) do
    with {:error, _reason} when attempts > 1 <- call() do
      Process.sleep(App.retry().after_ms)
      request(attempts - 1)
    end
  end

  defp call do
    GenServer.call(App.Backend, :request)
  catch
    :exit, reason -> {:error, reason}
  end
end

defmodule App.Simulation do
  use MABEAM.Simulation, nodes: 5

  def children, do: [App.Backend]
  def request, do: App.Client.request()

  def platform_feature do
    [
      id: :app,
      title: "your service",
      per_second: App.requests_per_second(),
      within_ms: App.within_ms(),
      tune: ["app.workers": App.workers()],
      # These two gauges add the queues and the capacity to the dashboard.
      metrics: [
        "app.queue": [kind: :gauge, title: "Requests waiting", event: [:app, :backend], measurement: :waiting],
        "app.capacity": [kind: :gauge, title: "Capacity", event: [:app, :backend], measurement: :capacity]
      ],
      requests: [waiting: "app.queue", capacity: "app.capacity"]
    ]
  end
end
