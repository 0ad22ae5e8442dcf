defmodule Exception do
  @callback exception(term) :: t
  @callback message(t) :: String.t()

  def message(%module{__exception__: true} = exception), do: module.message(exception)

  def normalize(kind, reason, stacktrace \\ [])
  def normalize(:error, %_{__exception__: true} = exception, _stacktrace), do: exception
  def normalize(:error, :badarg, [{_, _, _, [message: message]} | _]), do: %ArgumentError{message: message}
  def normalize(:error, reason, _stacktrace), do: %ErlangError{original: reason}
  def normalize(_kind, reason, _stacktrace), do: reason

  def format_banner(:error, reason, stacktrace) do
    %module{} = exception = normalize(:error, reason, stacktrace)
    "** (#{inspect(module)}) #{message(exception)}"
  end

  def format_banner(kind, reason, _stacktrace), do: "** (#{inspect(kind)}) #{inspect(reason)}"

  def format(kind, reason, stacktrace), do: format_banner(kind, reason, stacktrace) <> "\n    " <> inspect(stacktrace)
end

defmodule RuntimeError do
  defexception message: "runtime error"
end

defmodule ArgumentError do
  defexception message: "argument error"
end

defmodule ErlangError do
  defexception [:original, :reason]
  def message(exception), do: "Erlang error: #{inspect(exception.original)}"
end

defmodule Protocol.UndefinedError do
  defexception [:protocol, :value, description: ""]
  def message(exception), do: "protocol #{inspect(exception.protocol)} not implemented for #{inspect(exception.value)}"
end
