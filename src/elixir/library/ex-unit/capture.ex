defmodule ExUnit.CaptureIO do
  def capture_io(fun), do: elem(with_io(fun), 1)
  def capture_io(device_or_input, fun), do: elem(with_io(device_or_input, fun), 1)
  def capture_io(device, input, fun), do: elem(with_io(device, input, fun), 1)

  def with_io(fun), do: with_io(:stdio, [], fun)
  def with_io(device, fun) when is_atom(device), do: with_io(device, [], fun)
  def with_io(input, fun), do: with_io(:stdio, input, fun)

  # No function reads input, so the input and its options change nothing.
  def with_io(device, input, fun) when is_function(fun, 0) and (is_binary(input) or is_list(input)) do
    case device do
      device when device in [:stdio, :standard_io] -> :elixir_capture.run(:stdio, fn _id -> fun.() end)
      device when device in [:stderr, :standard_error] -> :elixir_capture.run(:stderr, fn _id -> fun.() end)
      other -> :elixir_process.unsupported("device", other)
    end
  end
end

defmodule ExUnit.CaptureLog do
  def capture_log(options \\ [], fun), do: elem(with_log(options, fun), 1)

  def with_log(options \\ [], fun) when is_list(options) and is_function(fun, 0),
    do: :elixir_capture.log(options, fun)
end

defmodule :elixir_capture do
  # Returns the result of `fun`, which gets the id of the capture, and the text.
  def run(device, fun) do
    id = open(device)

    try do
      {fun.(id), close(id)}
    after
      close(id)
    end
  end

  def log(options, fun) do
    {level, format} = Keyword.pop(options, :level)
    formatter = if handler = Logger.__handler__(), do: handler.formatter, else: %Logger.Formatter{}
    formatter = Logger.Formatter.__configure__(formatter, format)

    run(:log, fn id ->
      :elixir_process.store_setting_entry({Logger, :captures}, id, {{self(), level || :all, formatter}})

      try do
        fun.()
      after
        :elixir_process.store_setting_entry({Logger, :captures}, id, nil)
      end
    end)
  end
end
