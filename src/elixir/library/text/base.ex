defmodule Base do
  @upper "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
  @digits "0123456789"
  @base64 @upper <> String.downcase(@upper) <> @digits

  # An encoding is `{bits of a character, characters of a padded group, alphabet}`.
  defp encoding(:base16), do: {4, 2, @digits <> "ABCDEF"}
  defp encoding(:base32), do: {5, 8, @upper <> "234567"}
  defp encoding(:hex32), do: {5, 8, @digits <> binary_part(@upper, 0, 22)}
  defp encoding(:base64), do: {6, 4, @base64 <> "+/"}
  defp encoding(:url64), do: {6, 4, @base64 <> "-_"}

  def encode16(data, options \\ []), do: encode(data, :base16, options)
  def encode32(data, options \\ []), do: encode(data, :base32, options)
  def hex_encode32(data, options \\ []), do: encode(data, :hex32, options)
  def encode64(data, options \\ []), do: encode(data, :base64, options)
  def url_encode64(data, options \\ []), do: encode(data, :url64, options)

  def decode16!(text, options \\ []), do: decode!(text, :base16, options)
  def decode32!(text, options \\ []), do: decode!(text, :base32, options)
  def hex_decode32!(text, options \\ []), do: decode!(text, :hex32, options)
  def decode64!(text, options \\ []), do: decode!(text, :base64, options)
  def url_decode64!(text, options \\ []), do: decode!(text, :url64, options)

  def decode16(text, options \\ []), do: decode(text, :base16, options)
  def decode32(text, options \\ []), do: decode(text, :base32, options)
  def hex_decode32(text, options \\ []), do: decode(text, :hex32, options)
  def decode64(text, options \\ []), do: decode(text, :base64, options)
  def url_decode64(text, options \\ []), do: decode(text, :url64, options)

  def valid16?(text, options \\ []), do: decode16(text, options) != :error
  def valid32?(text, options \\ []), do: decode32(text, options) != :error
  def hex_valid32?(text, options \\ []), do: hex_decode32(text, options) != :error
  def valid64?(text, options \\ []), do: decode64(text, options) != :error
  def url_valid64?(text, options \\ []), do: url_decode64(text, options) != :error

  defp encode(data, name, options) when is_binary(data) do
    {bits, group, alphabet} = encoding(name)
    alphabet = if bits < 6 and options[:case] == :lower, do: String.downcase(alphabet), else: alphabet
    filled = data <> <<0>>

    text =
      for index <- 0..(bit_size(data) - 1)//bits,
          into: "",
          do: binary_part(alphabet, digit_at(filled, index, bits), 1)

    if Keyword.get(options, :padding, true),
      do: text <> :binary.copy("=", Integer.mod(-byte_size(text), group)),
      else: text
  end

  defp digit_at(data, index, bits) do
    skipped = rem(index, 8)
    <<_::size(^skipped), digit::size(^bits), _::bits>> = binary_part(data, div(index, 8), 2)
    digit
  end

  defp decode(text, name, options) when is_binary(text) do
    {:ok, decode!(text, name, options)}
  rescue
    ArgumentError -> :error
  end

  defp decode!(text, name, options) when is_binary(text) do
    {bits, group, alphabet} = encoding(name)

    text =
      if options[:ignore] == :whitespace, do: String.replace(text, [" ", "\t", "\r", "\n"], ""), else: text

    body = if name == :base16, do: text, else: String.trim_trailing(text, "=")
    values = values(alphabet, if(bits < 6, do: Keyword.get(options, :case, :upper), else: :upper))

    if name == :base16 and rem(byte_size(text), 2) == 1 do
      raise ArgumentError,
            "string given to decode has wrong length. An even number of bytes was expected, got: #{byte_size(text)}. " <>
              "Double check your string for unwanted characters or pad it accordingly"
    end

    {bytes, _, left} =
      for <<char <- body>>,
        reduce: {[], 0, 0},
        do: (acc -> add_digit(acc, values[char] || bad_character(char), bits))

    missing = Integer.mod(-byte_size(body), group)
    padded? = byte_size(text) - byte_size(body) == missing or (body == text and options[:padding] == false)
    if left >= bits or not padded?, do: raise(ArgumentError, "incorrect padding")
    bytes |> :lists.reverse() |> :erlang.iolist_to_binary()
  end

  defp add_digit({bytes, pending, size}, digit, bits) do
    {pending, size} = {Bitwise.bsl(pending, bits) + digit, size + bits}

    if size < 8,
      do: {bytes, pending, size},
      else: {[Bitwise.bsr(pending, size - 8) | bytes], rem(pending, Bitwise.bsl(1, size - 8)), size - 8}
  end

  defp values(alphabet, :upper), do: alphabet |> :binary.bin_to_list() |> Enum.with_index() |> Map.new()
  defp values(alphabet, :lower), do: values(String.downcase(alphabet), :upper)
  defp values(alphabet, :mixed), do: Map.merge(values(alphabet, :upper), values(alphabet, :lower))

  defp bad_character(byte),
    do:
      raise(
        ArgumentError,
        "non-alphabet character found: #{inspect(<<byte>>, binaries: :as_strings)} (byte #{byte})"
      )
end

defmodule :base64 do
  def encode(data), do: Base.encode64(IO.iodata_to_binary(data))
  def decode(text), do: Base.decode64!(IO.iodata_to_binary(text), ignore: :whitespace)
  def encode_to_string(data), do: :binary.bin_to_list(encode(data))
  def decode_to_string(text), do: :binary.bin_to_list(decode(text))
end
