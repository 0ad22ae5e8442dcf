# A message is written by the process that logs it, at once.
defmodule Logger do
  @levels [:emergency, :alert, :critical, :error, :warning, :notice, :info, :debug]

  defmacro emergency(message, metadata \\ []), do: logging(:emergency, message, metadata, __CALLER__)
  defmacro alert(message, metadata \\ []), do: logging(:alert, message, metadata, __CALLER__)
  defmacro critical(message, metadata \\ []), do: logging(:critical, message, metadata, __CALLER__)
  defmacro error(message, metadata \\ []), do: logging(:error, message, metadata, __CALLER__)
  defmacro warning(message, metadata \\ []), do: logging(:warning, message, metadata, __CALLER__)
  defmacro warn(message, metadata \\ []), do: logging(:warning, message, metadata, __CALLER__)
  defmacro notice(message, metadata \\ []), do: logging(:notice, message, metadata, __CALLER__)
  defmacro info(message, metadata \\ []), do: logging(:info, message, metadata, __CALLER__)
  defmacro debug(message, metadata \\ []), do: logging(:debug, message, metadata, __CALLER__)
  defmacro log(level, message, metadata \\ []), do: logging(level, message, metadata, __CALLER__)

  # The arguments are evaluated only when the level is enabled.
  defp logging(level, message, metadata, caller) do
    mfa = with {name, arity} <- caller.function, do: {caller.module, name, arity}
    place = Macro.escape(%{mfa: mfa, file: caller.file, line: caller.line})

    quote do
      case Logger.__enabled__(unquote(level), unquote(caller.module)) do
        nil -> :ok
        level -> Logger.__log__(level, unquote(message), unquote(metadata), unquote(place))
      end
    end
  end

  def bare_log(level, message, metadata \\ []) do
    if level = __enabled__(level, nil), do: __log__(level, message, metadata, %{}), else: :ok
  end

  # A crash report.
  def __report__(text), do: bare_log(:error, text)

  def __enabled__(:warn, module), do: __enabled__(:warning, module)

  def __enabled__(level, module) when level in @levels do
    least = Map.get(setting(:modules, %{}), module) || level()
    if rank(level) >= rank(least) and rank(level) >= rank(get_process_level(self()) || :all), do: level
  end

  def __log__(level, message, metadata, place) when is_function(message, 0) do
    case message.() do
      {text, extra} -> __log__(level, text, Enum.concat(metadata, extra), place)
      text -> __log__(level, text, metadata, place)
    end
  end

  def __log__(level, message, metadata, place) do
    text = text(message)
    metadata = Enum.into(metadata, place |> Map.put(:pid, self()) |> Map.merge(own_metadata()))
    handler = __handler__()

    captures =
      for {id, {owner, least, formatter}} <- setting(:captures, []), :elixir_process.is_present(owner) do
        if rank(level) >= rank(least),
          do: :elixir_capture.write(id, Logger.Formatter.__format__(formatter, level, text, metadata))
      end

    if captures == [] and handler != nil and rank(level) >= rank(handler.level),
      do: IO.write(handler.device, Logger.Formatter.__format__(handler.formatter, level, text, metadata))

    :ok
  end

  defp text(%_{} = struct), do: inspect(struct)
  defp text(%{} = report), do: inspect(Map.to_list(report))
  defp text([{_, _} | _] = report), do: inspect(report)
  defp text(message), do: to_string(message)

  def __handler__,
    do: setting(:handler, %{level: :all, device: :stdio, formatter: elem(Logger.Formatter.new(), 1)})

  def __update_handler__(changes) do
    if handler = __handler__(),
      do: put_setting(:handler, changes && Map.merge(handler, changes)),
      else: {:error, {:not_found, :default}}
  end

  defp setting(key, default), do: :elixir_process.setting({Logger, key}, default)
  defp put_setting(key, value), do: :elixir_process.put_setting({Logger, key}, value)

  defp rank(:all), do: 0
  defp rank(:debug), do: 1
  defp rank(:info), do: 2
  defp rank(:notice), do: 3
  defp rank(level) when level in [:warning, :warn], do: 4
  defp rank(:error), do: 5
  defp rank(:critical), do: 6
  defp rank(:alert), do: 7
  defp rank(:emergency), do: 8
  defp rank(:none), do: 9

  defp checked(:warn), do: :warning
  defp checked(level) when level in @levels or level in [:all, :none], do: level

  def levels, do: @levels
  def level, do: setting(:level, :debug)
  def flush, do: :ok

  def compare_levels(left, right) do
    cond do
      rank(left) < rank(right) -> :lt
      rank(left) > rank(right) -> :gt
      true -> :eq
    end
  end

  def configure(options) do
    for {:level, level} <- :elixir_process.check_options(options, [:level]),
        do: put_setting(:level, checked(level))

    :ok
  end

  def configure_backend(:console, options) do
    {own, format} = Keyword.split(options, [:level, :device])
    formatter = Logger.Formatter.__configure__(__handler__().formatter, format)
    __update_handler__(Enum.into(own, %{formatter: formatter}))
  end

  def remove_backend(:console), do: __update_handler__(nil)
  def default_formatter(options \\ []), do: Logger.Formatter.new(options)

  def metadata, do: Map.to_list(own_metadata())

  def metadata(changes) do
    updated =
      Enum.reduce(changes, own_metadata(), fn
        {key, nil}, metadata -> Map.delete(metadata, key)
        {key, value}, metadata -> Map.put(metadata, key, value)
      end)

    Process.put(:"$logger_metadata$", updated)
    :ok
  end

  def reset_metadata(metadata \\ []) do
    Process.delete(:"$logger_metadata$")
    metadata(metadata)
  end

  defp own_metadata, do: Process.get(:"$logger_metadata$", %{})

  def get_process_level(pid) when pid == self(), do: Process.get({Logger, :level})

  def put_process_level(pid, level) when pid == self() do
    Process.put({Logger, :level}, checked(level))
    :ok
  end

  def delete_process_level(pid) when pid == self() do
    Process.delete({Logger, :level})
    :ok
  end

  def disable(pid), do: put_process_level(pid, :none)
  def enable(pid), do: delete_process_level(pid)
  def enabled?(pid), do: get_process_level(pid) != :none

  def get_module_level(modules), do: setting(:modules, %{}) |> Map.take(List.wrap(modules)) |> Map.to_list()

  def put_module_level(modules, level),
    do: put_setting(:modules, Enum.into(List.wrap(modules), setting(:modules, %{}), &{&1, checked(level)}))

  def delete_module_level(modules),
    do: put_setting(:modules, Map.drop(setting(:modules, %{}), List.wrap(modules)))

  def delete_all_module_levels, do: put_setting(:modules, %{})
end

defmodule Logger.Formatter do
  defstruct template: "\n$time $metadata[$level] $message\n", metadata: [], truncate: 8096

  def new(options \\ []), do: {Logger.Formatter, __configure__(%Logger.Formatter{}, options)}

  def __configure__(formatter, options) do
    Enum.reduce(options, formatter, fn
      {:format, template}, formatter when is_binary(template) -> %{formatter | template: template}
      {:metadata, keys}, formatter when is_list(keys) -> %{formatter | metadata: keys}
      {:truncate, size}, formatter -> %{formatter | truncate: size}
      {:colors, [enabled: false]}, formatter -> formatter
      {:utc_log, _}, formatter -> formatter
      option, _ -> :elixir_process.unsupported("option", option)
    end)
  end

  def __format__(formatter, level, text, metadata) do
    [start | fields] = String.split(formatter.template, "$")
    start <> Enum.map_join(fields, &field(&1, {formatter, level, text, metadata}))
  end

  defp field("time" <> rest, _event), do: time_of_day(div(System.os_time(:microsecond), 1000)) <> rest
  defp field("date" <> rest, _event), do: Date.to_string(Date.utc_today()) <> rest
  defp field("node" <> rest, _event), do: Atom.to_string(node()) <> rest
  defp field("levelpad" <> rest, _event), do: rest
  defp field("level" <> rest, {_, level, _, _}), do: Atom.to_string(level) <> rest
  defp field("message" <> rest, {formatter, _, text, _}), do: truncated(text, formatter.truncate) <> rest

  defp field("metadata" <> rest, {formatter, _, _, metadata}),
    do:
      for(key <- formatter.metadata, text = metadata_text(key, metadata), into: "", do: "#{key}=#{text} ") <>
        rest

  defp field(other, _event), do: "$" <> other

  defp truncated(text, size) when byte_size(text) > size,
    do: String.byte_slice(text, 0, size) <> " (truncated)"

  defp truncated(text, _size), do: text

  defp time_of_day(ms) do
    pad = &String.pad_leading(Integer.to_string(&1), &2, "0")

    "#{pad.(rem(div(ms, 3_600_000), 24), 2)}:#{pad.(rem(div(ms, 60_000), 60), 2)}:#{pad.(rem(div(ms, 1000), 60), 2)}.#{pad.(rem(ms, 1000), 3)}"
  end

  defp metadata_text(:module, %{mfa: {module, _, _}}), do: inspect(module)
  defp metadata_text(:function, %{mfa: {_, name, arity}}), do: "#{name}/#{arity}"
  defp metadata_text(:mfa, %{mfa: {module, name, arity}}), do: Exception.format_mfa(module, name, arity)

  defp metadata_text(key, metadata) do
    case Map.get(metadata, key) do
      nil -> nil
      atom when is_atom(atom) -> String.replace_prefix(Atom.to_string(atom), "Elixir.", "")
      pid when is_pid(pid) -> String.replace_prefix(inspect(pid), "#PID", "")
      ref when is_reference(ref) -> String.replace_prefix(inspect(ref), "#Reference", "")
      list when is_list(list) -> nil
      other -> if String.Chars.impl_for(other), do: to_string(other)
    end
  end
end

# The calls with which scripts silence the default handler or change its format.
defmodule :logger do
  def set_primary_config(:level, level), do: Logger.configure(level: level)
  def set_primary_config(key, _value), do: :elixir_process.unsupported("logger setting", key)
  def update_primary_config(%{} = config), do: Logger.configure(Map.to_list(config))
  def remove_handler(:default), do: Logger.__update_handler__(nil)
  def remove_handler(id), do: {:error, {:not_found, id}}
  def set_handler_config(id, key, value), do: update_handler_config(id, key, value)

  def update_handler_config(:default, :level, level), do: Logger.__update_handler__(%{level: level})

  def update_handler_config(:default, :formatter, {Logger.Formatter, formatter}),
    do: Logger.__update_handler__(%{formatter: formatter})

  def update_handler_config(id, key, value),
    do: :elixir_process.unsupported("logger setting", {id, key, value})
end
