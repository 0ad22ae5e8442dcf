# The Hex package of this name, version 1.3. Handlers run in the process that executes the event.
defmodule :telemetry do
  require Logger

  def attach(id, event, function, config), do: attach_many(id, [event], function, config)

  def attach_many(id, events, function, config) when is_function(function, 4) do
    added =
      for event <- events, do: %{id: id, event_name: event_name(event), function: function, config: config}

    change(fn all ->
      if Enum.any?(all, &(&1.id === id)), do: {{:error, :already_exists}, all}, else: {:ok, all ++ added}
    end)
  end

  def detach(id) do
    change(fn all ->
      case Enum.split_with(all, &(&1.id === id)) do
        {[], _} -> {{:error, :not_found}, all}
        {_, kept} -> {:ok, kept}
      end
    end)
  end

  def list_handlers(prefix) do
    if not (is_list(prefix) and Enum.all?(prefix, &is_atom/1)), do: :erlang.error(:badarg)
    for handler <- all_handlers(), List.starts_with?(handler.event_name, prefix), do: handler
  end

  def execute(event, measurements, metadata \\ %{})
  def execute(event, value, metadata) when is_number(value), do: execute(event, %{value: value}, metadata)

  def execute([_ | _] = event, measurements, metadata) when is_map(measurements) and is_map(metadata) do
    :elixir_process.record_telemetry(event, measurements, metadata)
    Enum.each(Map.get(handlers(), event, []), &run(&1, measurements, metadata))
  end

  def span(prefix, metadata, fun) do
    start = :erlang.monotonic_time()
    context = make_ref()
    emit = &execute(prefix ++ [&1], &2, Map.put_new(&3, :telemetry_span_context, context))
    emit.(:start, %{monotonic_time: start, system_time: :erlang.system_time()}, metadata)

    try do
      fun.()
    catch
      kind, reason ->
        emit.(
          :exception,
          since(start),
          Map.merge(metadata, %{kind: kind, reason: reason, stacktrace: __STACKTRACE__})
        )

        :erlang.raise(kind, reason, __STACKTRACE__)
    else
      {result, metadata} ->
        emit.(:stop, since(start), metadata)
        result

      {result, measurements, metadata} ->
        emit.(:stop, Map.merge(measurements, since(start)), metadata)
        result
    end
  end

  defp since(start) do
    now = :erlang.monotonic_time()
    %{duration: now - start, monotonic_time: now}
  end

  defp event_name(event),
    do: if(match?([_ | _], event) and Enum.all?(event, &is_atom/1), do: event, else: :erlang.error(:badarg))

  defp run(%{id: id, event_name: event, function: function, config: config}, measurements, metadata) do
    function.(event, measurements, metadata, config)
  catch
    kind, reason ->
      detach(id)

      execute(
        [:telemetry, :handler, :failure],
        %{monotonic_time: :erlang.monotonic_time(), system_time: :erlang.system_time()},
        %{
          event_name: event,
          handler_id: id,
          handler_config: config,
          kind: kind,
          reason: reason,
          stacktrace: __STACKTRACE__
        }
      )

      Logger.error(
        "Handler #{inspect(id)} has failed and has been detached. Class=#{inspect(kind)}\nReason=#{inspect(reason)}"
      )
  end

  # By event.
  defp handlers, do: :elixir_process.setting(:telemetry, %{})
  defp all_handlers, do: Enum.concat(Map.values(handlers()))

  # One process makes all changes, so that none is lost.
  defp change(fun),
    do: :elixir_service.call!(:elixir_service.ensure(:telemetry_handler_table, fn -> &serve/0 end), fun)

  defp serve do
    receive do
      {:call, from, fun} ->
        {answer, all} = fun.(all_handlers())
        :elixir_process.put_setting(:telemetry, Enum.group_by(all, & &1.event_name))
        :elixir_service.reply(from, answer)

      _other ->
        :ok
    end

    serve()
  end
end

defmodule :telemetry_test do
  def attach_event_handlers(pid, events) do
    ref = make_ref()
    :ok = :telemetry.attach_many(ref, events, &:telemetry_test.handle_event/4, %{dest_pid: pid, ref: ref})
    ref
  end

  def handle_event(event, measurements, metadata, %{dest_pid: pid, ref: ref}),
    do: send(pid, {event, ref, measurements, metadata})
end
