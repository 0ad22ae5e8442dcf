defmodule Logger.Formatter do
  defstruct template: "\n$time $metadata[$level] $message\n", metadata: [], truncate: 8096

  def new(options \\ []), do: {Logger.Formatter, __configure__(%Logger.Formatter{}, options)}

  def __configure__(formatter, options) do
    Enum.reduce(options, formatter, fn
      {:format, nil}, formatter -> %{formatter | template: %Logger.Formatter{}.template}
      {:format, template}, formatter -> %{formatter | template: template}
      {:metadata, keys}, formatter when is_list(keys) or keys == :all -> %{formatter | metadata: keys}
      {:truncate, size}, formatter -> %{formatter | truncate: size}
      {:colors, colors} = option, formatter -> if(colors[:enabled], do: unsupported(option), else: formatter)
      {key, _}, formatter when key in [:utc_log, :max_buffer] -> formatter
      option, _ -> unsupported(option)
    end)
  end

  defp unsupported(option), do: :elixir_process.unsupported("option", option)

  def compile(nil), do: compile(%Logger.Formatter{}.template)
  def compile({module, name} = function) when is_atom(module) and is_atom(name), do: function

  def compile(template) when is_binary(template) do
    [start | fields] = String.split(template, "$")
    Enum.reject([start | Enum.flat_map(fields, &field/1)], &(&1 == ""))
  end

  defp field(text) do
    size = Enum.count(Enum.take_while(:binary.bin_to_list(text), &(&1 in ?a..?z)))

    case :erlang.split_binary(text, size) do
      {name, rest} when name in ["time", "date", "node", "levelpad", "level", "message", "metadata"] ->
        [String.to_atom(name), rest]

      {name, _} ->
        raise ArgumentError, "$#{name} is an invalid format pattern"
    end
  end

  def __format__(formatter, level, text, metadata),
    do:
      formatted(
        formatter,
        level,
        text,
        Map.get_lazy(metadata, :time, fn -> System.os_time(:microsecond) end),
        metadata
      )

  def format(%{level: level, meta: metadata} = event, %Logger.Formatter{} = formatter),
    do: __format__(formatter, level, :elixir_logger.text(event), metadata)

  def format_event(event, size), do: truncate(:elixir_logger.text(event), size)

  defp formatted(formatter, level, text, time, metadata) do
    pattern = if is_list(formatter.template), do: formatter.template, else: compile(formatter.template)
    timed? = is_tuple(pattern) or :date in pattern
    keys = if formatter.metadata == :all, do: Map.keys(metadata), else: formatter.metadata
    shown = for key <- keys, (value = metadata_value(key, metadata)) != nil, do: {key, value}

    stamp =
      {if(timed?, do: Date.to_erl(DateTime.to_date(DateTime.from_unix!(time, :microsecond)))),
       time_of_day(div(time, 1000))}

    IO.chardata_to_string(format(pattern, level, truncate(text, formatter.truncate), stamp, shown))
  end

  def format({module, name}, level, message, stamp, metadata),
    do: apply(module, name, [level, message, stamp, metadata])

  def format(pattern, level, message, {date, time}, metadata) do
    for part <- pattern do
      case part do
        :time -> format_time(time)
        :date -> format_date(date)
        :node -> Atom.to_string(node())
        :levelpad -> ""
        :level -> Atom.to_string(level)
        :message -> message
        :metadata -> for {key, value} <- metadata, text = metadata_text(key, value), do: "#{key}=#{text} "
        text -> text
      end
    end
  end

  defp time_of_day(ms),
    do: {rem(div(ms, 3_600_000), 24), rem(div(ms, 60_000), 60), rem(div(ms, 1000), 60), rem(ms, 1000)}

  def format_time({hour, minute, second, ms}),
    do: [pad(hour, 2), ?:, pad(minute, 2), ?:, pad(second, 2), ?., pad(ms, 3)]

  def format_date({year, month, day}), do: [Integer.to_string(year), ?-, pad(month, 2), ?-, pad(day, 2)]
  defp pad(number, size), do: String.pad_leading(Integer.to_string(number), size, "0")

  def truncate(text, :infinity), do: text
  def truncate(text, size) when is_list(text), do: truncate(IO.chardata_to_string(text), size)
  def truncate(text, size) when byte_size(text) > size, do: [String.byte_slice(text, 0, size), " (truncated)"]
  def truncate(text, _size), do: text

  defp metadata_value(:module, %{mfa: {module, _, _}}), do: module
  defp metadata_value(:function, %{mfa: {_, name, arity}}), do: "#{name}/#{arity}"
  defp metadata_value(key, metadata), do: Map.get(metadata, key)

  defp metadata_text(key, {module, name, arity}) when key in [:mfa, :initial_call],
    do: Exception.format_mfa(module, name, arity)

  defp metadata_text(key, _value) when key in [:time, :gl, :report_cb], do: nil
  defp metadata_text(:file, path) when is_list(path), do: List.to_string(path)
  defp metadata_text(:domain, [_ | _] = domain), do: Enum.map_join(domain, ".", &Atom.to_string/1)

  defp metadata_text(_key, value) do
    case value do
      nil -> nil
      atom when is_atom(atom) -> String.replace_prefix(Atom.to_string(atom), "Elixir.", "")
      pid when is_pid(pid) -> String.replace_prefix(inspect(pid), "#PID", "")
      ref when is_reference(ref) -> String.replace_prefix(inspect(ref), "#Reference", "")
      list when is_list(list) -> nil
      other -> if String.Chars.impl_for(other), do: to_string(other)
    end
  end
end
