defmodule IO do
  def write(device \\ :stdio, item)

  def write(device, item) when device in [:stdio, :standard_io, :user],
    do: :elixir.write(:stdio, valid_text(item))

  def write(device, item) when device in [:stderr, :standard_error],
    do: :elixir.write(:stderr, valid_text(item))

  def write(device, _item),
    do:
      raise(
        ArgumentError,
        "the simulator can write only to :stdio and :stderr, got: #{Kernel.inspect(device)}"
      )

  def stream(device \\ :stdio, unit \\ :line),
    do: %IO.Stream{
      device: if(device == :stdio, do: :standard_io, else: device),
      line_or_bytes: unit,
      raw: false
    }

  def puts(device \\ :stdio, item), do: write(device, to_string(item) <> "\n")
  # The standard devices take each byte for a Latin-1 character.
  def binwrite(device \\ :stdio, iodata), do: write(device, :binary.bin_to_list(iodata_to_binary(iodata)))
  def warn(message, _stacktrace \\ []), do: puts(:stderr, "warning: #{message}\n")
  def iodata_length(iodata), do: byte_size(iodata_to_binary(iodata))
  def chardata_to_string(chardata) when is_binary(chardata) or is_list(chardata), do: to_string(chardata)

  defp valid_text(item) do
    text = to_string(item)
    if :elixir.valid?(text), do: text, else: :erlang.error(:badarg)
  end

  def inspect(item, options \\ []), do: inspect(:stdio, item, options)

  def inspect(device, item, options) when is_list(options) do
    label = if label = :elixir.option(options, :label, nil), do: "#{label}: ", else: ""
    puts(device, label <> Kernel.inspect(item, options ++ [pretty: true]))
    item
  end
end

# Only for writing, because a simulated node has no input.
defmodule IO.Stream do
  defstruct device: nil, raw: true, line_or_bytes: :line
end

defimpl Collectable, for: IO.Stream do
  def into(stream),
    do:
      {:ok,
       fn
         :ok, {:cont, item} -> IO.write(stream.device, item)
         :ok, _ -> stream
       end}
end

defimpl Enumerable, for: IO.Stream do
  def reduce(_stream, _command, _fun),
    do: raise(ArgumentError, "reading input is not supported in the simulator")

  def count(_stream), do: {:error, __MODULE__}
  def member?(_stream, _item), do: {:error, __MODULE__}
  def slice(_stream), do: {:error, __MODULE__}
end
