# A service with a queue on every node, and clients that retry. The agents tune its number of workers.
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
