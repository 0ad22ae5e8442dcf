defmodule Translator do
  def translate(_least, :error, :report, {:logger, %{label: {:gen_statem, :terminate}} = report}),
    do: {:ok, "machine: " <> inspect({report.name, report.state, report.queue, report.postponed})}

  def translate(_least, :error, :report, {:logger, %{label: {:gen_server, :terminate}} = report}),
    do: {:ok, "server: " <> inspect({report.name, report.state, report.last_message, report.reason})}

  def translate(_least, :error, :report, {{Task.Supervisor, :terminating}, report}),
    do: {:ok, "task: " <> inspect(elem(report.reason, 0))}

  def translate(least, level, :format, {~c"own ~p", [number]}), do: {:ok, inspect({least, level, number})}
  def translate(_least, _level, :report, {:logger, %{secret: _}}), do: :skip
  def translate(_least, _level, :report, {:logger, %{bad: _}}), do: raise("bad")
  def translate(_least, _level, _kind, _message), do: :none
end

defmodule Server do
  use GenServer
  def handle_cast(:stop, state), do: {:stop, :broken, state}
  def handle_cast(:raise, _state), do: raise("oops")
  def init(state), do: {:ok, state}
end

defmodule Machine do
  def callback_mode, do: :handle_event_function
  def init(_), do: {:ok, :idle, 7}

  def handle_event(:cast, events, _, _),
    do: {:keep_state_and_data, for(event <- events, do: {:next_event, :internal, event})}

  def handle_event(:internal, :fail, _, _), do: {:stop, :broken}
  def handle_event(:internal, _, _, _), do: {:keep_state_and_data, :postpone}
end

defmodule Forward do
  def log(event, %{config: pid}), do: send(pid, {:logged, event})
end

:logger.remove_handler(:default)
:logger.add_handler(:forward, Forward, %{config: self()})
{_, formatter} = Logger.Formatter.new(format: "$message", colors: [enabled: false])

next = fn ->
  receive do
    {:logged, event} -> event
  after
    500 -> nil
  end
end

show = fn -> IO.puts(if event = next.(), do: Logger.Formatter.format(event, formatter), else: "nothing") end

# Handlers learn of a crash from its metadata.
{:ok, pid} = GenServer.start(Server, 1)
GenServer.cast(pid, :raise)
IO.inspect(elem(next.().meta.crash_reason, 0))
Task.start(fn -> exit(:lost) end)
IO.inspect(elem(next.().meta.crash_reason, 0))
spawn(fn -> :erlang.error(:badarith) end)
IO.inspect(elem(next.().meta.crash_reason, 0))

:logger.error(%{count: 3}, %{report_cb: fn %{count: count} -> {~c"~p left", [count]} end})
show.()
:logger.error(%{count: 4}, %{report_cb: fn %{count: count}, _options -> "#{count} left" end})
show.()
report = %{module: Server, name: :own, message: :hello}

:logger.error(%{label: {GenServer, :no_handle_info}, report: report}, %{report_cb: &GenServer.format_report/1})

show.()

IO.inspect(Logger.add_translator({Translator, :translate}))
:gen_statem.start({:local, :machine}, Machine, nil, [])
:gen_statem.cast(:machine, [:first, :second, :fail, :third])
show.()
GenServer.start(Server, 1, name: :server)
GenServer.cast(:server, :stop)
show.()
Task.start(fn -> exit(:lost) end)
show.()
:logger.warning(~c"own ~p", [5])
show.()
:logger.warning(~c"other ~p", [5])
show.()
:logger.info(%{secret: 1})
show.()

:logger.info(%{bad: 1})
IO.inspect(Enum.take(String.split(to_string(Logger.Formatter.format(next.(), formatter)), "\n"), 2))
IO.inspect(for key <- [:translator_inspect_opts, :truncate], do: Application.get_env(:logger, key))

IO.inspect(Logger.remove_translator({Translator, :translate}))
:logger.warning(~c"own ~p", [5])
show.()
