# In the Playground, an entry's answer appears 10 ms after its value exists, so that its casts, exits and restarts
# have happened before the next entry runs. An application that fails to start leaves the console open.
# @difference Console

# A node as under `iex -S mix`. Its console starts with it, and has the evaluator of `:elixir_console`.
defmodule :elixir_session do
  import :elixir_console, only: [transcribe: 3, next_number: 0]

  @fresh %{context: {%{}, -1}, results: []}
  @fresh_note "This is a new shell, without variables, aliases or imports."
  @settle_ms 10
  @poll_max_ms 100
  # It is less than the time that the Playground skips for one entry.
  @branch_wait_ms 60_000

  # The node's first process calls it before anything else, so that the console has all output.
  def open(greeting, scripts) do
    :elixir_console.create_table()
    for {kind, text} <- greeting, do: transcribe(kind, 0, text)
    Process.register(:elixir_process.spawn_labelled(fn -> serve(scripts) end, "IEx.Server", false), IEx.Server)
  end

  # Applications are temporary, so the node outlives them. It stops when this returns.
  def boot(main, apps, callbacks) do
    Process.set_label("init")
    Process.flag(:trap_exit, true)
    :elixir_process.put_setting(:init, self())
    {:ok, rex} = :elixir_node.start_link()
    GenServer.start_link(:application_controller, {}, name: :application_controller)
    {_pid, ref} = spawn_monitor(fn -> start_up(main, apps, callbacks) end)
    watch(ref, rex)
  end

  defp watch(ref, rex) do
    receive do
      {:DOWN, ^ref, _, _, reason} ->
        if reason != :normal, do: transcribe(:error, 0, "** (EXIT) " <> Exception.format_exit(reason))
        :elixir_process.put_setting(:started, true)
        watch(ref, rex)

      {:EXIT, ^rex, _} ->
        watch(ref, elem(:elixir_node.start_link(), 1))

      {:halt, _status} ->
        :ok

      _other ->
        watch(ref, rex)
    end
  end

  defp start_up(main, apps, callbacks) do
    Process.set_label("start")
    main.()
    made = for module <- callbacks, do: {:elixir_application.app_of(module), module}
    for {app, module} <- made, do: :application.load({:application, app, [mod: {module, []}]})

    with {:error, {app, reason}} <- Application.ensure_all_started(apps ++ Keyword.keys(made)) do
      cause = String.trim_trailing(:elixir_application.format_start(reason))
      transcribe(:error, 0, "** (Mix) Could not start application #{app}: " <> cause)
    end
  catch
    kind, reason -> transcribe(:error, 0, String.trim_trailing(:elixir_uncaught.format(kind, reason, __STACKTRACE__)))
  end

  # An entry starts this one, if the server has been killed.
  def serve do
    transcribe(:notice, 0, "The console's process was killed, so this is a new console, without variables.")
    serve([])
  end

  # `phase` is `{:starting, poll_ms}`, `:idle`, `{:running, number}` or `{:settling, number, kind, text}`.
  defp serve(scripts) do
    Process.flag(:trap_exit, true)
    :elixir_console.mark_process(self())
    queue = for {text, index} <- Enum.with_index(scripts), do: {announce(text), index}
    %{evaluator: nil, phase: {:starting, 1}, queue: queue, session: nil, respawns?: false, notebook: :elixir_notebook.new()}
    |> renew(@fresh)
    |> take()
  end

  defp announce(text) do
    number = next_number()
    transcribe(:entry, number, text)
    number
  end

  defp renew(state, session) do
    server = self()
    evaluator = :elixir_console.spawn_evaluator(fn -> :elixir_console.start_evaluator(server) end)
    with_session(%{state | evaluator: evaluator, respawns?: false}, session)
  end

  # A script that fails keeps the variables of its earlier lines, as if it had been pasted into iex.
  defp with_progress(session) do
    case :elixir_console.take_progress() do
      {bound, directives} -> %{session | context: {Map.merge(elem(session.context, 0), bound), directives}}
      nil -> session
    end
  end

  defp with_session(state, session) do
    # A later entry's failure must not bring a script's variables back.
    :elixir_console.take_progress()
    :elixir_console.publish_context(session.context)
    %{state | session: session}
  end

  defp take(%{phase: :idle, queue: [{number, source} | queue]} = state) do
    {notebook, session} = :elixir_notebook.enter(state.notebook, source, state.session)
    send(state.evaluator, {:"$iex", self(), number, source, session})
    take(%{state | phase: {:running, number}, queue: queue, notebook: notebook, session: session})
  end

  defp take(state) do
    receive do
      message -> take(handle(message, state))
    after
      timeout_ms(state) -> take(go_on(state))
    end
  end

  defp timeout_ms(%{phase: {:starting, poll_ms}}), do: poll_ms
  defp timeout_ms(%{phase: {:settling, _, _, _}}), do: @settle_ms

  defp timeout_ms(%{phase: {:running, _}, notebook: %{branch: branch}, queue: [_ | _]}) when branch > 0,
    do: @branch_wait_ms

  defp timeout_ms(_state), do: :infinity

  # In Livebook a branch does not block the other sections. Killing its evaluator would also end the linked processes.
  defp go_on(%{phase: {:running, _}} = state) do
    text = "This branch is still running after a minute. The other cells go on in a new process, without its result."
    state |> fail(text) |> renew(state.session)
  end

  defp go_on(%{phase: {:starting, poll_ms}} = state) do
    started? = :elixir_process.setting(:started, false)
    %{state | phase: if(started?, do: :idle, else: {:starting, min(2 * poll_ms, @poll_max_ms)})}
  end

  defp go_on(%{phase: {:settling, number, kind, text}} = state) do
    transcribe(kind, number, text)
    %{state | phase: :idle}
  end

  defp handle({:evaluate, text}, state) when is_binary(text),
    do: %{state | queue: state.queue ++ [{announce(text), text}]}

  defp handle({:evaluated, pid, kind, text, session}, %{evaluator: pid, phase: {:running, number}} = state) do
    session = if kind == :error, do: with_progress(session), else: session
    state = with_session(%{state | phase: {:settling, number, kind, text}}, session)
    if state.respawns?, do: respawn(state), else: state
  end

  defp handle({:respawn, pid}, %{evaluator: pid} = state), do: %{state | respawns?: true}

  defp handle(:interrupt, %{phase: {:starting, _}} = state), do: %{state | phase: :idle}

  defp handle(:interrupt, %{phase: {:running, _}} = state) do
    Process.exit(state.evaluator, :kill)
    state |> fail("** (EXIT) interrupted") |> renew(with_progress(state.session))
  end

  defp handle({:EXIT, pid, {:endless_loop, _} = reason}, %{evaluator: pid} = state),
    do: state |> fail("** (EXIT) " <> Exception.format_exit(reason)) |> renew(with_progress(state.session))

  defp handle({:EXIT, pid, reason}, %{evaluator: pid} = state) do
    banner = "** (EXIT from #{inspect(pid)}) shell process exited with reason: "
    text = banner <> String.trim_trailing(Exception.format_exit(reason))

    # A notebook's later cells need the variables of its earlier ones.
    if state.notebook.cell > 0,
      do: state |> fail(text) |> renew(state.session),
      else: state |> fail(text <> "\n\n" <> @fresh_note) |> renew(@fresh)
  end

  defp handle(_message, state), do: state

  # The old shell exits normally, so a linked process lives on unless it traps exits.
  defp respawn(state) do
    send(state.evaluator, {:EXIT, self(), :normal})
    transcribe(:notice, 0, @fresh_note)
    renew(state, @fresh)
  end

  defp fail(%{phase: phase} = state, text) when elem(phase, 0) in [:running, :settling],
    do: %{state | phase: {:settling, elem(phase, 1), :error, text}}

  defp fail(state, text) do
    transcribe(:error, 0, text)
    state
  end
end

# In the Playground, all source is loaded when the run starts. After an edit on the page, `c/1`, `r/1`, `recompile/0` and
# `import_file/1` start a new run that repeats the entries. Otherwise they compile nothing. `clear/0` works only on the page.
# @difference Console

# A session's console imports it beside `IEx.Helpers`.
defmodule IEx.SessionHelpers do
  @loaded_note "Your code was loaded when this run started. To load it again, press Run, or restart mabeam iex."

  def c(files, _path \\ :in_memory) do
    Enum.flat_map(List.wrap(files), fn file ->
      with [] <- :elixir_console.modules_of_file(Path.basename(file)),
           do: raise(ArgumentError, "could not find files #{file}. " <> @loaded_note)
    end)
  end

  def r(modules), do: {:reloaded, Enum.map(List.wrap(modules), &Code.ensure_loaded!/1)}
  def recompile(_options \\ []), do: :noop

  def import_file(_path) do
    IO.puts(@loaded_note)
    IEx.dont_display_result()
  end

  # A project's `.iex.exs` uses it for the file in the home folder, which does not exist here.
  def import_file_if_available(_path), do: nil

  def respawn do
    if Process.get(:iex_evaluator), do: send(IEx.Server, {:respawn, self()})
    IEx.dont_display_result()
  end

  def clear do
    IO.puts("Cannot clear the screen because ANSI escape codes are not enabled on this shell")
    IEx.dont_display_result()
  end
end
