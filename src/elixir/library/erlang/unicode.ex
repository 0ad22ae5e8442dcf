defmodule :unicode do
  def characters_to_list(data, from \\ :unicode) do
    is_list(data) or is_binary(data) or :erlang.error(:badarg)

    case decode([data], from, []) do
      {:ok, reversed} -> :lists.reverse(reversed)
      {problem, reversed, rest} -> {problem, :lists.reverse(reversed), rest}
    end
  end

  def characters_to_binary(data, from \\ :unicode, to \\ :unicode)

  def characters_to_binary(data, from, to) when from in [:unicode, :utf8] and to in [:unicode, :utf8] do
    text = :elixir.chardata_or_nil(data)
    if text && :elixir.valid?(text), do: text, else: convert(data, from, to)
  end

  def characters_to_binary(data, from, to), do: convert(data, from, to)

  defp convert(data, from, to) do
    case characters_to_list(data, from) do
      {problem, chars, rest} ->
        with bytes when is_binary(bytes) <- encode(chars, to, ""), do: {problem, bytes, rest}

      chars ->
        encode(chars, to, "")
    end
  end

  defp decode([], _from, done), do: {:ok, done}
  defp decode([list | later], from, done) when is_list(list), do: decode(unnest(list, later), from, done)
  defp decode(["" | later], from, done), do: decode(later, from, done)

  defp decode([bytes | later], from, done) when is_binary(bytes) do
    case {next(bytes, from), later} do
      {{char, rest}, _} ->
        decode([rest | later], from, [char | done])

      {nil, []} ->
        {if(begun?(bytes, from), do: :incomplete, else: :error), done, bytes}

      {nil, [more | later]} when is_binary(more) and byte_size(bytes) < 4 ->
        decode([bytes <> more | later], from, done)

      {nil, _} ->
        {:error, done, [bytes | later]}
    end
  end

  defp decode([char | later] = rest, from, done) when is_integer(char) do
    if char in 0..255 or (from != :latin1 and char in 0..0x10FFFF and char not in 0xD800..0xDFFF),
      do: decode(later, from, [char | done]),
      else: {:error, done, rest}
  end

  defp decode(_other, _from, _done), do: :erlang.error(:badarg)

  defp unnest([item | rest], later), do: [item | unnest(rest, later)]
  defp unnest([], later), do: later
  defp unnest(tail, later), do: [tail | later]

  defp next(<<char, rest::binary>>, :latin1), do: {char, rest}
  defp next(<<char::utf8, rest::binary>>, from) when from in [:unicode, :utf8], do: {char, rest}
  defp next(<<char::utf16, rest::binary>>, from) when from in [:utf16, {:utf16, :big}], do: {char, rest}
  defp next(<<char::utf32, rest::binary>>, from) when from in [:utf32, {:utf32, :big}], do: {char, rest}
  defp next(<<char::utf16-little, rest::binary>>, {:utf16, :little}), do: {char, rest}
  defp next(<<char::utf32-little, rest::binary>>, {:utf32, :little}), do: {char, rest}
  defp next(_bytes, _from), do: nil

  # Whether more bytes could make a character of these.
  defp begun?(bytes, from) when from in [:unicode, :utf8],
    do: Enum.any?([<<0x80, 0x80, 0x80>>, <<0xA0, 0x80, 0x80>>], &next(bytes <> &1, from))

  defp begun?(bytes, _from), do: byte_size(bytes) < 4

  defp encode([], _to, done), do: done
  defp encode([char | _] = rest, :latin1, done) when char > 255, do: {:error, done, rest}
  defp encode([char | rest], to, done), do: encode(rest, to, done <> bytes(char, to))

  defp bytes(char, :latin1), do: <<char>>
  defp bytes(char, to) when to in [:unicode, :utf8], do: <<char::utf8>>
  defp bytes(char, to) when to in [:utf16, {:utf16, :big}], do: <<char::utf16>>
  defp bytes(char, to) when to in [:utf32, {:utf32, :big}], do: <<char::utf32>>
  defp bytes(char, {:utf16, :little}), do: <<char::utf16-little>>
  defp bytes(char, {:utf32, :little}), do: <<char::utf32-little>>

  def encoding_to_bom(encoding), do: if(encoding == :latin1, do: "", else: bytes(0xFEFF, encoding))

  def bom_to_encoding(data) do
    [{:utf32, :big}, {:utf32, :little}, {:utf16, :big}, {:utf16, :little}, :utf8, :latin1]
    |> Enum.find(&String.starts_with?(data, encoding_to_bom(&1)))
    |> then(&{&1, byte_size(encoding_to_bom(&1))})
  end

  def characters_to_nfc_binary(data), do: normalized(data, :nfc)
  def characters_to_nfd_binary(data), do: normalized(data, :nfd)
  def characters_to_nfkc_binary(data), do: normalized(data, :nfkc)
  def characters_to_nfkd_binary(data), do: normalized(data, :nfkd)
  def characters_to_nfc_list(data), do: String.to_charlist(normalized(data, :nfc))
  def characters_to_nfd_list(data), do: String.to_charlist(normalized(data, :nfd))
  def characters_to_nfkc_list(data), do: String.to_charlist(normalized(data, :nfkc))
  def characters_to_nfkd_list(data), do: String.to_charlist(normalized(data, :nfkd))

  defp normalized(data, form),
    do: with(text when is_binary(text) <- characters_to_binary(data), do: :elixir.normalize(text, form))
end
