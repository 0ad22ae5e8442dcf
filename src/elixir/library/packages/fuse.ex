# The built-in `:fuse` has no statistics, alarms or events.
# @difference OTP

# The Hex package of this name, version 2.5: circuit breakers. It has no statistics, alarms or events here.
defmodule :fuse do
  def install(name, options) do
    valid?(options) || :erlang.error(:badarg)
    call({:install, name, options})
  end

  defp valid?({{:standard, melts, window}, {:reset, time}}),
    do:
      is_integer(melts) and melts >= 0 and is_integer(window) and window >= 0 and is_integer(time) and
        time >= 0

  defp valid?({{:fault_injection, rate, melts, window}, refresh}),
    do: is_float(rate) and rate > 0 and rate <= 1 and valid?({{:standard, melts, window}, refresh})

  defp valid?(_options), do: false

  def ask(name, :sync), do: call({:ask, name})
  def ask(name, :async_dirty), do: :fuse_server.verdict(name)
  def melt(name), do: call({:melt, name})
  def reset(name), do: call({:reset, name})
  def remove(name), do: call({:remove, name})
  def circuit_disable(name), do: call({:disable, name})
  def circuit_enable(name), do: call({:enable, name})

  def run(name, fun, context) do
    with :ok <- ask(name, context) do
      case fun.() do
        {:ok, result} ->
          {:ok, result}

        {:melt, result} ->
          melt(name)
          {:ok, result}
      end
    end
  end

  defp call(request), do: :gen_server.call(:fuse_server, request)
end

defmodule :fuse_app do
  def start(_type, _argument) do
    server = %{id: :fuse_server, start: {:fuse_server, :start_link, []}}
    Supervisor.start_link([server], strategy: :one_for_one, name: :fuse_sup)
  end
end

# Its table has a row `{name, fuse}` for each fuse. `timer` runs while the fuse is blown, and `melts` are times in ms.
defmodule :fuse_server do
  def start_link, do: GenServer.start_link(:fuse_server, [], name: :fuse_server)
  def init([]), do: {:ok, :ets.new(:fuse_state, [:named_table])}

  def verdict(name) do
    case find(name) do
      nil -> {:error, :not_found}
      fuse when fuse.disabled or fuse.timer != nil -> :blown
      %{rate: nil} -> :ok
      %{rate: rate} -> if :rand.uniform() < rate, do: :blown, else: :ok
    end
  end

  defp find(name), do: :ets.lookup_element(:fuse_state, name, 2, nil)

  defp store(name, fuse) do
    :ets.insert(:fuse_state, {name, fuse})
    :ok
  end

  def handle_call({:ask, name}, _from, table), do: {:reply, verdict(name), table}

  def handle_call({:install, name, {strategy, {:reset, reset}}}, _from, table) do
    {rate, tolerance, window} =
      case strategy do
        {:standard, tolerance, window} -> {nil, tolerance, window}
        {:fault_injection, rate, tolerance, window} -> {rate, tolerance, window}
      end

    old = healed(find(name) || %{disabled: false, timer: nil, melts: []})

    {:reply, store(name, Map.merge(old, %{rate: rate, tolerance: tolerance, window: window, reset: reset})),
     table}
  end

  def handle_call({request, name}, _from, table), do: {:reply, change(request, name, find(name)), table}

  def handle_info({:timeout, timer, name}, table) do
    with %{timer: ^timer} = fuse <- find(name), do: store(name, healed(fuse))
    {:noreply, table}
  end

  def handle_info(_message, table), do: {:noreply, table}

  defp change(:melt, _name, nil), do: :ok
  defp change(_request, _name, nil), do: {:error, :not_found}
  defp change(:reset, name, fuse), do: store(name, healed(fuse))
  defp change(:disable, name, fuse), do: store(name, %{healed(fuse) | disabled: true})
  defp change(:enable, name, %{disabled: true} = fuse), do: store(name, %{healed(fuse) | disabled: false})
  defp change(:enable, _name, _fuse), do: :ok

  defp change(:remove, name, fuse) do
    healed(fuse)
    :ets.delete(:fuse_state, name)
    :ok
  end

  defp change(:melt, name, fuse) do
    now = System.monotonic_time(:millisecond)
    melts = [now | Enum.take_while(fuse.melts, &(now - &1 <= fuse.window))]
    blows? = length(melts) > fuse.tolerance and fuse.timer == nil and not fuse.disabled
    timer = if blows?, do: :erlang.start_timer(fuse.reset, self(), name), else: fuse.timer
    store(name, %{fuse | melts: Enum.take(melts, fuse.tolerance), timer: timer})
  end

  defp healed(fuse) do
    if fuse.timer, do: Process.cancel_timer(fuse.timer)
    %{fuse | timer: nil, melts: []}
  end
end
