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

# The service of request-service.ex, with clients, a queue and retries on every node.
defmodule App do
  # Change these lines to describe your service.
  def requests_per_second, do: 15
  def surge_factor, do: 5
  def workers, do: [initial: 3, min: 2, max: 64]
  def queue_limit, do: 30
  def retry, do: %{attempts: 2, after_ms: 100}
  def objective, do: %{within_ms: 400, target: 0.95}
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
      else: {:reply, :refused, state}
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

defmodule App.Client do
  def request do
    :telemetry.execute([:app, :sent], %{})
    sent = System.monotonic_time(:millisecond)
    result = attempt(App.retry().attempts)
    ms = System.monotonic_time(:millisecond) - sent
    good = if ms <= App.objective().within_ms, do: 1, else: 0
    measurements = if result == :ok, do: %{ms: ms, good: good}, else: %{failed: 1, good: 0}
    :telemetry.execute([:app, :done], measurements)
  end

  defp attempt(left) do
    with :refused when left > 1 <- call() do
      Process.sleep(App.retry().after_ms)
      attempt(left - 1)
    end
  end

  defp call do
    GenServer.call(App.Backend, :request)
  catch
    :exit, _reason -> :refused
  end
end

defmodule App.Simulation do
  use MABEAM.Simulation, nodes: 5

  def children, do: [App.Backend]

  # The traffic button sets the factor :traffic.
  def workload do
    per_second = App.requests_per_second() * Application.get_env(:app, :traffic)
    Process.sleep(round(2000 * :rand.uniform() / per_second))
    spawn(&App.Client.request/0)
    workload()
  end

  def platform_feature do
    %{within_ms: within_ms, target: target} = App.objective()

    [
      id: :app,
      title: "your service",
      settings: [
        "app.workers": [title: "Workers"] ++ App.workers(),
        "app.traffic": [title: "Traffic factor", initial: 1.0, min: 0.1, max: max(2, App.surge_factor())]
      ],
      metrics: [
        "app.sent": [kind: :counter, title: "Requests sent", event: [:app, :sent]],
        "app.latency_ms": [kind: :histogram, title: "Response time", unit: "ms", event: [:app, :done], measurement: :ms],
        "app.failed": [kind: :counter, title: "Failures", event: [:app, :done], measurement: :failed],
        "app.queue": [kind: :gauge, title: "Requests waiting", event: [:app, :backend], measurement: :waiting],
        "app.capacity": [kind: :gauge, title: "Capacity", event: [:app, :backend], measurement: :capacity]
      ],
      # These roles put the service on the dashboard.
      requests: [
        sent: "app.sent",
        latency: "app.latency_ms",
        within_ms: within_ms,
        failed: "app.failed",
        waiting: "app.queue",
        capacity: "app.capacity",
        traffic: "app.traffic"
      ],
      objectives: [
        in_time: [title: "Answers within #{within_ms} ms", target: target, event: [:app, :done], measurement: :good]
      ],
      # Without an objective there are no built-in trials, and the Autoscaler changes the variable.
      variables: [[name: :workers, setting: "app.workers", scale: :log]]
    ]
  end
end
