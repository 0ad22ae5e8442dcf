# The native decoders do not check the checksums that end the data.
defmodule :zlib do
  def compress(data), do: :elixir_zlib.compress(data)
  def gzip(data), do: :elixir_zlib.gzip(data)
  def zip(data), do: :elixir_zlib.zip(data)
  def unzip(data), do: :elixir_zlib.unzip(data)
  def uncompress(data), do: checked(data, :elixir_zlib.uncompress(data), &<<:erlang.adler32(&1)::32>>)

  def gunzip(data),
    do: checked(data, :elixir_zlib.gunzip(data), &<<:erlang.crc32(&1)::32-little, byte_size(&1)::32-little>>)

  defp checked(data, plain, trailer),
    do:
      if(String.ends_with?(IO.iodata_to_binary(data), trailer.(plain)),
        do: plain,
        else: :erlang.error(:data_error)
      )
end
