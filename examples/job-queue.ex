# A job queue with a pool of workers and a circuit breaker. Only the last module knows of the simulator.
# Press "Mail provider down" to watch the breaker open, or raise the traffic to watch the agents enlarge the pool.
defmodule Jobs.Application do
  use Application

  def start(_type, _args) do
    children = [
      {Registry, keys: :unique, name: Jobs.Registry},
      Jobs.Mailer,
      Jobs.Breaker,
      Jobs.Queue,
      {DynamicSupervisor, name: Jobs.Pool, strategy: :one_for_one},
      Jobs.Scaler
    ]

    Supervisor.start_link(children, strategy: :rest_for_one, name: Jobs.Supervisor)
  end

  def pool_size, do: Application.get_env(:jobs, :pool_size, 2)
end

# A stand-in for the mail provider. It slows down with the number of open connections.
defmodule Jobs.Mailer do
  use Agent

  def start_link(_), do: Agent.start_link(fn -> :up end, name: __MODULE__)
  def set(status), do: Agent.update(__MODULE__, fn _ -> status end)

  def deliver(_mail) do
    Process.sleep(30 + 3 * Jobs.Application.pool_size() + :rand.uniform(40))
    if Agent.get(__MODULE__, & &1) == :up, do: :ok, else: {:error, :unavailable}
  end
end

# Opens after five failures in a row, and tries again two seconds later.
defmodule Jobs.Breaker do
  use GenServer

  def start_link(_), do: GenServer.start_link(__MODULE__, nil, name: __MODULE__)

  def run(fun) do
    if GenServer.call(__MODULE__, :state) == :open,
      do: {:error, :open},
      else: tap(fun.(), &GenServer.cast(__MODULE__, {:result, &1}))
  end

  def init(_), do: {:ok, %{state: :closed, failures: 0}}
  def handle_call(:state, _from, s), do: {:reply, s.state, s}
  def handle_cast(_result, %{state: :open} = s), do: {:noreply, s}
  def handle_cast({:result, :ok}, _s), do: {:noreply, %{state: :closed, failures: 0}}

  def handle_cast({:result, _error}, s) when s.failures >= 4 do
    Process.send_after(self(), :half_open, 2000)
    {:noreply, %{s | state: :open}}
  end

  def handle_cast({:result, _error}, s), do: {:noreply, %{s | failures: s.failures + 1}}
  def handle_info(:half_open, s), do: {:noreply, %{s | state: :half_open}}
end

# Holds up to 50 jobs, and hands each to the next idle worker.
defmodule Jobs.Queue do
  use GenServer

  def start_link(_), do: GenServer.start_link(__MODULE__, nil, name: __MODULE__)
  def push(mail), do: GenServer.cast(__MODULE__, {:push, %{mail: mail, at: System.monotonic_time()}})
  def pop, do: GenServer.call(__MODULE__, :pop, :infinity)

  def init(_), do: {:ok, %{jobs: [], idle: []}}

  def handle_cast({:push, job}, %{idle: [worker | idle]} = s) do
    GenServer.reply(worker, job)
    {:noreply, %{s | idle: idle}}
  end

  def handle_cast({:push, _job}, s) when length(s.jobs) >= 50 do
    :telemetry.execute([:jobs, :job, :exception], %{}, %{reason: :full})
    {:noreply, s}
  end

  def handle_cast({:push, job}, s), do: {:noreply, %{s | jobs: s.jobs ++ [job]}}
  def handle_call(:pop, from, %{jobs: []} = s), do: {:noreply, %{s | idle: s.idle ++ [from]}}
  def handle_call(:pop, _from, %{jobs: [job | jobs]} = s), do: {:reply, job, %{s | jobs: jobs}}
end

# Takes one job after another, until the pool has shrunk below its number.
defmodule Jobs.Worker do
  use GenServer, restart: :transient

  def start_link(i), do: GenServer.start_link(__MODULE__, i, name: {:via, Registry, {Jobs.Registry, i}})

  def init(i) do
    send(self(), :work)
    {:ok, i}
  end

  def handle_info(:work, i) do
    job = Jobs.Queue.pop()

    case Jobs.Breaker.run(fn -> Jobs.Mailer.deliver(job.mail) end) do
      :ok -> :telemetry.execute([:jobs, :job, :stop], %{duration: System.monotonic_time() - job.at})
      {:error, reason} -> :telemetry.execute([:jobs, :job, :exception], %{}, %{reason: reason})
    end

    send(self(), :work)
    if i > Jobs.Application.pool_size(), do: {:stop, :normal, i}, else: {:noreply, i}
  end
end

# Keeps the pool at the configured size.
defmodule Jobs.Scaler do
  use GenServer

  def start_link(_), do: GenServer.start_link(__MODULE__, nil, name: __MODULE__)

  def init(_) do
    send(self(), :scale)
    {:ok, nil}
  end

  def handle_info(:scale, nil) do
    for i <- 1..Jobs.Application.pool_size(),
        Registry.lookup(Jobs.Registry, i) == [],
        do: DynamicSupervisor.start_child(Jobs.Pool, {Jobs.Worker, i})

    Process.send_after(self(), :scale, 200)
    {:noreply, nil}
  end
end

defmodule Jobs.Simulation do
  use MABEAM.Simulation

  def request, do: Jobs.Queue.push(:welcome_mail)

  def platform_feature do
    [per_second: 45, span: [:jobs, :job], within_ms: 500, tune: ["jobs.pool_size": [initial: 2, max: 32]]]
  end

  def fault_mail_provider_down, do: Jobs.Mailer.set(:down)
  def cure_mail_provider_down, do: Jobs.Mailer.set(:up)
end
