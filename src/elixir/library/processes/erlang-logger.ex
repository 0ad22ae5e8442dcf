# Handlers, filters and translators of a program's own. Without any, `Logger` writes to the console and builds no event.
defmodule :elixir_logger do
  def extensions, do: elem(Logger.__output__(), 1) || %{handlers: [], filters: [], translators: []}
  def update(key, fun), do: Logger.__put_output__(Logger.__handler__(), Map.update!(extensions(), key, fun))

  # Libraries that format messages themselves read these.
  def default_env do
    [handle_otp_reports: true, handle_sasl_reports: false, translator_inspect_opts: [], truncate: 8096] ++
      [compile_time_purge_matching: [], metadata: [], utc_log: false]
  end

  def crash_metadata(nil), do: []
  def crash_metadata({:throw, value, stacktrace}), do: [crash_reason: {{:nocatch, value}, stacktrace}]

  def crash_metadata({:exit, {error, [{_, _, _, place} | _] = stacktrace}, _}) when is_list(place),
    do: crash_metadata({:error, error, stacktrace})

  def crash_metadata({kind, reason, stacktrace}),
    do: [crash_reason: {Exception.normalize(kind, reason, stacktrace), stacktrace}]

  # `original` is nil, or returns the report or the format from which `message` was made.
  def dispatch(level, message, original, metadata) do
    %{handlers: handlers, filters: filters, translators: translators} = extensions()

    content =
      if (is_map(message) and not is_struct(message)) or match?([{_, _} | _], message),
        do: {:report, message},
        else: {:string, Logger.__text__(message)}

    event = %{level: level, msg: content, meta: Map.put_new(metadata, :time, System.os_time(:microsecond))}

    with %{} = event <- filtered(event, filters, :log),
         %{} = event <- translated(event, translators, original || fn -> event.msg end) do
      Logger.__write__(Logger.__handler__(), event.level, text(event), event.meta)

      for handler <- handlers,
          Logger.compare_levels(event.level, handler.level) != :lt,
          %{} = event <- [filtered(event, handler.filters, handler.filter_default)],
          do: deliver(handler, event)
    end

    :ok
  end

  defp translated(event, [], _original), do: event

  defp translated(event, [{module, name} | rest], original) do
    result =
      with {kind, data} <- translatable(original.()),
           do: apply(module, name, [Logger.level(), event.level, kind, data])

    case result do
      {:ok, text} -> %{event | msg: {:string, text}}
      {:ok, text, metadata} -> %{event | msg: {:string, text}, meta: Enum.into(metadata, event.meta)}
      :skip -> :stop
      :none -> translated(event, rest, original)
    end
  rescue
    error ->
      text =
        "Failure while translating Erlang's logger event\n" <> Exception.format(:error, error, __STACKTRACE__)

      %{event | msg: {:string, text}}
  end

  defp translatable({:string, _}), do: :none

  defp translatable({:report, %{label: label, report: report} = whole}) when map_size(whole) == 2,
    do: {:report, {label, report}}

  defp translatable({:report, report}), do: {:report, {:logger, report}}
  defp translatable({_format, _args} = message), do: {:format, message}

  defp filtered(event, [], :log), do: event
  defp filtered(_event, [], :stop), do: :stop

  defp filtered(event, [{_id, {filter, argument}} | rest], default) do
    case filter.(event, argument) do
      :stop -> :stop
      :ignore -> filtered(event, rest, default)
      %{} = event -> filtered(event, rest, :log)
    end
  end

  defp deliver(handler, event) do
    handler.module.log(event, handler)
  catch
    _, _ ->
      :logger.remove_handler(handler.id)
      IO.puts("Logger - error: {removed_failing_handler,#{handler.id}}")
  end

  def text(%{msg: {:report, report}, meta: %{report_cb: callback}}) when is_function(callback, 1),
    do: text(%{msg: callback.(report)})

  def text(%{msg: {:report, report}, meta: %{report_cb: callback}}) when is_function(callback, 2),
    do: to_string(callback.(report, %{depth: :unlimited, chars_limit: 8096, single_line: false}))

  def text(%{msg: {kind, message}}) when kind in [:string, :report], do: Logger.__text__(message)
  def text(%{msg: {format, args}}), do: formatted(format, args)

  # Logger prints the terms of `~p` and `~w` as Elixir does.
  def formatted(format, args) do
    {parts, rest} =
      Enum.map_reduce(
        Regex.split(~r/~[-\d.*]*[tlk]*[^-\d.*tlk]/, to_string(format), include_captures: true),
        args,
        fn
          "~" <> _ = control, args -> control(control, String.last(control), args)
          text, args -> {text, args}
        end
      )

    if rest != [], do: :erlang.error(:badarg)
    IO.chardata_to_string(parts)
  end

  defp control(_control, kind, [term | rest]) when kind in ["p", "w"],
    do: {inspect(term, pretty: kind == "p"), rest}

  defp control(_control, kind, [term, _depth | rest]) when kind in ["P", "W"], do: {inspect(term), rest}

  defp control(control, kind, args) do
    count = length(String.split(control, "*")) - if(kind in ["n", "~"], do: 1, else: 0)
    {own, rest} = Enum.split(args, count)
    {:io_lib.format(control, own), rest}
  end
end

defmodule :logger do
  def emergency(message), do: log(:emergency, message)
  def emergency(message, args), do: log(:emergency, message, args)
  def emergency(format, args, metadata), do: log(:emergency, format, args, metadata)
  def alert(message), do: log(:alert, message)
  def alert(message, args), do: log(:alert, message, args)
  def alert(format, args, metadata), do: log(:alert, format, args, metadata)
  def critical(message), do: log(:critical, message)
  def critical(message, args), do: log(:critical, message, args)
  def critical(format, args, metadata), do: log(:critical, format, args, metadata)
  def error(message), do: log(:error, message)
  def error(message, args), do: log(:error, message, args)
  def error(format, args, metadata), do: log(:error, format, args, metadata)
  def warning(message), do: log(:warning, message)
  def warning(message, args), do: log(:warning, message, args)
  def warning(format, args, metadata), do: log(:warning, format, args, metadata)
  def notice(message), do: log(:notice, message)
  def notice(message, args), do: log(:notice, message, args)
  def notice(format, args, metadata), do: log(:notice, format, args, metadata)
  def info(message), do: log(:info, message)
  def info(message, args), do: log(:info, message, args)
  def info(format, args, metadata), do: log(:info, format, args, metadata)
  def debug(message), do: log(:debug, message)
  def debug(message, args), do: log(:debug, message, args)
  def debug(format, args, metadata), do: log(:debug, format, args, metadata)

  def log(level, message), do: Logger.bare_log(level, message)
  def log(level, message, %{} = metadata), do: Logger.bare_log(level, message, metadata)
  def log(level, format, args), do: log(level, format, args, %{})

  def log(level, fun, argument, metadata) when is_function(fun, 1) do
    Logger.bare_log(
      level,
      fn -> with({format, args} <- fun.(argument), do: :elixir_logger.formatted(format, args)) end,
      metadata
    )
  end

  def log(level, format, args, metadata),
    do:
      Logger.bare_log(
        level,
        fn -> :elixir_logger.formatted(format, args) end,
        Map.put(metadata, :"$original", fn -> {format, args} end)
      )

  def compare_levels(left, right), do: Logger.compare_levels(left, right)
  def allow(level, module), do: Logger.__enabled__(level, module) != nil

  ## Levels and metadata

  def get_primary_config,
    do: %{
      level: Logger.level(),
      filters: :elixir_logger.extensions().filters,
      filter_default: :log,
      metadata: %{}
    }

  def set_primary_config(:level, level), do: Logger.configure(level: level)
  def set_primary_config(key, _value), do: :elixir_process.unsupported("logger setting", key)

  def update_primary_config(%{} = config),
    do: Enum.each(config, fn {key, value} -> set_primary_config(key, value) end)

  def set_module_level(modules, level), do: Logger.put_module_level(modules, level)
  def unset_module_level, do: Logger.delete_all_module_levels()
  def unset_module_level(modules), do: Logger.delete_module_level(modules)
  def get_module_level(modules), do: Logger.get_module_level(modules)
  def set_application_level(app, level), do: Logger.put_application_level(app, level)
  def unset_application_level(app), do: Logger.delete_application_level(app)

  def get_process_metadata, do: Process.get(:"$logger_metadata$", :undefined)

  def update_process_metadata(%{} = changes),
    do: set_process_metadata(Enum.into(changes, Map.new(Logger.metadata())))

  def set_process_metadata(%{} = metadata) do
    Process.put(:"$logger_metadata$", metadata)
    :ok
  end

  def unset_process_metadata do
    Process.delete(:"$logger_metadata$")
    :ok
  end

  ## Filters and handlers

  def add_primary_filter(id, {fun, _} = filter) when is_function(fun, 2) do
    if List.keymember?(:elixir_logger.extensions().filters, id, 0),
      do: {:error, {:already_exist, id}},
      else: :elixir_logger.update(:filters, &[{id, filter} | &1])
  end

  def remove_primary_filter(id) do
    if List.keymember?(:elixir_logger.extensions().filters, id, 0),
      do: :elixir_logger.update(:filters, &List.keydelete(&1, id, 0)),
      else: {:error, {:not_found, id}}
  end

  def get_handler_ids,
    do:
      Enum.map(:elixir_logger.extensions().handlers, & &1.id) ++
        if(Logger.__handler__(), do: [:default], else: [])

  def add_handler(_id, module, _config) when module in [:logger_std_h, :logger_disk_log_h],
    do: :elixir_process.unsupported("logger handler", module)

  def add_handler(id, module, %{} = config) when is_atom(id) do
    defaults = %{level: :all, filters: [], filter_default: :log, formatter: {:logger_formatter, %{}}}
    config = Map.merge(Map.merge(defaults, config), %{id: id, module: module})

    cond do
      id in get_handler_ids() ->
        {:error, {:already_exist, id}}

      not function_exported?(module, :log, 2) ->
        {:error, {:invalid_handler, {:function_not_exported, {module, :log, 2}}}}

      true ->
        case if(function_exported?(module, :adding_handler, 1),
               do: module.adding_handler(config),
               else: {:ok, config}
             ) do
          {:ok, config} -> :elixir_logger.update(:handlers, &[config | &1])
          {:error, reason} -> {:error, {:handler_not_added, reason}}
        end
    end
  end

  def add_handlers(app) when is_atom(app), do: add_handlers(Application.get_env(app, :logger, []))

  def add_handlers(entries) do
    Enum.reduce_while(entries, :ok, fn
      {:handler, id, module, config}, :ok ->
        case add_handler(id, module, config) do
          :ok -> {:cont, :ok}
          {:error, reason} -> {:halt, {:error, {:bad_config, {:handler, reason}}}}
        end

      other, :ok ->
        :elixir_process.unsupported("logger setting", other)
    end)
  end

  def add_handler_filter(id, name, {fun, _} = filter) when is_function(fun, 2) do
    with {:ok, config} <- get_handler_config(id) do
      filters = Map.get(config, :filters, [])

      if List.keymember?(filters, name, 0),
        do: {:error, {:already_exist, name}},
        else: update_handler_config(id, :filters, [{name, filter} | filters])
    end
  end

  def remove_handler_filter(id, name) do
    with {:ok, config} <- get_handler_config(id) do
      case List.keytake(Map.get(config, :filters, []), name, 0) do
        {_, filters} -> update_handler_config(id, :filters, filters)
        nil -> {:error, {:not_found, name}}
      end
    end
  end

  def timestamp, do: System.os_time(:microsecond)

  def get_handler_config(:default) do
    if handler = Logger.__handler__() do
      {:ok,
       %{
         id: :default,
         module: :logger_std_h,
         level: handler.level,
         formatter: {Logger.Formatter, handler.formatter}
       }}
    else
      {:error, {:not_found, :default}}
    end
  end

  def get_handler_config(id),
    do:
      Enum.find_value(
        :elixir_logger.extensions().handlers,
        {:error, {:not_found, id}},
        &(&1.id == id && {:ok, &1})
      )

  def remove_handler(:default), do: Logger.__update_handler__(nil)

  def remove_handler(id) do
    with {:ok, %{module: module} = config} <- get_handler_config(id) do
      if function_exported?(module, :removing_handler, 1), do: module.removing_handler(config)
      :elixir_logger.update(:handlers, &List.delete(&1, config))
    end
  end

  def set_handler_config(id, key, value), do: update_handler_config(id, key, value)

  def update_handler_config(id, %{} = changes),
    do:
      Enum.reduce(changes, :ok, fn {key, value}, result ->
        with(:ok <- result, do: update_handler_config(id, key, value))
      end)

  def update_handler_config(:default, :level, level), do: Logger.__update_handler__(%{level: level})

  def update_handler_config(:default, :formatter, {Logger.Formatter, formatter}),
    do: Logger.__update_handler__(%{formatter: formatter})

  def update_handler_config(id, key, value) when id != :default and key in [:level, :formatter, :filters] do
    with {:ok, config} <- get_handler_config(id),
         do: :elixir_logger.update(:handlers, &[%{config | key => value} | List.delete(&1, config)])
  end

  def update_handler_config(id, key, value),
    do: :elixir_process.unsupported("logger setting", {id, key, value})
end

defmodule :error_logger do
  def error_msg(format, args \\ []), do: :logger.log(:error, format, args)
  def warning_msg(format, args \\ []), do: :logger.log(:warning, format, args)
  def info_msg(format, args \\ []), do: :logger.log(:notice, format, args)
  def format(format, args), do: error_msg(format, args)
  def error_report(type \\ :std_error, report), do: report(:error, type, report)
  def warning_report(type \\ :std_warning, report), do: report(:warning, type, report)
  def info_report(type \\ :std_info, report), do: report(:notice, type, report)

  # Reports of other types, such as those of supervisors, are SASL's, which Logger does not print.
  defp report(level, type, report) when type in [:std_error, :std_warning, :std_info],
    do: Logger.bare_log(level, fn -> text(report) end)

  defp report(_level, _type, _report), do: :ok

  defp text([first | _] = report) when not is_integer(first) do
    Enum.map_join(report, "\n", fn
      {key, value} -> "    #{inspect(key)}: #{inspect(value)}"
      other -> "    #{inspect(other)}"
    end)
  end

  defp text(report), do: if(is_list(report), do: to_string(report), else: inspect(report))
end
