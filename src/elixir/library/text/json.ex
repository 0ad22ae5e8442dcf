defmodule JSON do
  def encode!(term, encoder \\ &protocol_encode/2),
    do: term |> encode_to_iodata!(encoder) |> IO.iodata_to_binary()

  def encode_to_iodata!(term, encoder \\ &protocol_encode/2), do: encoder.(term, encoder)
  def protocol_encode(term, encoder), do: JSON.Encoder.encode(term, encoder)

  def decode(text) when is_binary(text) do
    {value, rest} = value(skip(text))
    if skip(rest) == "", do: {:ok, value}, else: throw(skip(rest))
  catch
    "" -> {:error, {:unexpected_end, byte_size(text)}}
    <<byte, _::binary>> = rest -> {:error, {:invalid_byte, byte_size(text) - byte_size(rest), byte}}
    {:sequence, bytes, rest} -> {:error, {:unexpected_sequence, byte_size(text) - byte_size(rest), bytes}}
  end

  def decode!(text) do
    case decode(text) do
      {:ok, value} ->
        value

      {:error, reason} ->
        raise JSON.DecodeError, message: problem(reason), data: text, offset: elem(reason, 1)
    end
  end

  defp problem({:unexpected_end, offset}),
    do: "unexpected end of JSON binary at position (byte offset) #{offset}"

  defp problem({:invalid_byte, offset, byte}), do: "invalid byte #{byte} at position (byte offset) #{offset}"

  defp problem({:unexpected_sequence, offset, bytes}),
    do: "unexpected sequence #{inspect(bytes)} at position (byte offset) #{offset}"

  def __value__(text), do: value(text)

  # Each of these gives `{value, rest}`, or throws the text from where it is wrong.
  defp value("\"" <> rest), do: string(rest, "")
  defp value("[" <> rest), do: items(skip(rest), ?], &value/1)

  defp value("{" <> rest),
    do:
      with(
        {pairs, rest} <- items(skip(rest), ?}, &pair/1),
        do: {pairs |> :lists.reverse() |> Map.new(), rest}
      )

  defp value("t" <> rest), do: {true, expect(rest, "rue")}
  defp value("f" <> rest), do: {false, expect(rest, "alse")}
  defp value("n" <> rest), do: {nil, expect(rest, "ull")}
  defp value(text), do: number(text)

  defp skip(<<space, rest::binary>>) when space in ~c" \t\r\n", do: skip(rest)
  defp skip(text), do: text

  defp expect(text, ""), do: text
  defp expect(<<byte, text::binary>>, <<byte, wanted::binary>>), do: expect(text, wanted)
  defp expect(text, _wanted), do: throw(text)

  defp items(<<closing, rest::binary>>, closing, _read), do: {[], rest}
  defp items(text, closing, read), do: items(text, closing, read, [])

  defp items(text, closing, read, done) do
    {item, rest} = read.(text)

    case skip(rest) do
      "," <> rest -> items(skip(rest), closing, read, [item | done])
      rest -> {:lists.reverse([item | done]), expect(rest, <<closing>>)}
    end
  end

  defp pair(text) do
    {key, rest} = string(expect(text, "\""), "")
    {value, rest} = rest |> skip() |> expect(":") |> skip() |> value()
    {{key, value}, rest}
  end

  defp number(text) do
    whole = text |> String.replace_prefix("-", "") |> after_whole()
    rest = whole |> after_fraction() |> after_exponent()
    written = binary_part(text, 0, byte_size(text) - byte_size(rest))

    case if(byte_size(rest) == byte_size(whole), do: Integer.parse(written), else: Float.parse(written)) do
      {number, ""} -> {number, rest}
      :error -> throw({:sequence, written, text})
    end
  end

  defp after_whole("0" <> rest), do: rest
  defp after_whole(text), do: after_digits(text)
  defp after_fraction("." <> rest), do: after_digits(rest)
  defp after_fraction(text), do: text
  defp after_exponent(<<e, sign, rest::binary>>) when e in ~c"eE" and sign in ~c"+-", do: after_digits(rest)
  defp after_exponent(<<e, rest::binary>>) when e in ~c"eE", do: after_digits(rest)
  defp after_exponent(text), do: text

  defp after_digits(<<a, b, rest::binary>>) when a in ?0..?9 and b in ?0..?9,
    do: after_digits(<<b, rest::binary>>)

  defp after_digits(<<digit, rest::binary>>) when digit in ?0..?9, do: rest
  defp after_digits(text), do: throw(text)

  defp string("\"" <> rest, done), do: {done, rest}

  defp string("\\u" <> _ = text, done),
    do: with({point, rest} <- escaped_point(text), do: string(rest, <<done::binary, point::utf8>>))

  defp string(<<?\\, char, rest::binary>>, done) when char in ~c(\"\\/bfnrt),
    do: string(rest, done <> Macro.unescape_string(<<?\\, char>>))

  defp string("\\" <> rest, _done), do: throw(rest)

  defp string(<<point::utf8, rest::binary>>, done) when point >= 32,
    do: string(rest, <<done::binary, point::utf8>>)

  defp string(text, _done), do: throw(text)

  defp escaped_point(text) do
    {high, rest} = unit(text)
    {low, later} = if high in 0xD800..0xDBFF, do: unit(rest), else: {0, rest}

    case <<high::16, low::16>> do
      <<point::utf16, _::binary>> -> {point, later}
      _ -> throw({:sequence, binary_part(text, 0, byte_size(text) - byte_size(later)), text})
    end
  end

  defp unit(text) do
    with <<hex::binary-4, rest::binary>> <- expect(text, "\\u"),
         {:ok, <<unit::16>>} <- Base.decode16(hex, case: :mixed) do
      {unit, rest}
    else
      :error -> throw({:sequence, binary_part(text, 0, 6), text})
      _short -> throw("")
    end
  end
end

defmodule JSON.DecodeError do
  defexception [:message, :offset, :data]
end

defprotocol JSON.Encoder do
  def encode(term, encoder)

  defmacro __deriving__(module, options) do
    fields = for %{field: field} <- Macro.struct_info!(module, __CALLER__), do: field
    shown = Keyword.get(options, :only, fields) -- Keyword.get(options, :except, [])

    quote do
      defimpl JSON.Encoder, for: unquote(module) do
        def encode(struct, encoder),
          do: JSON.Encoder.Map.object(Enum.map(unquote(shown), &{&1, Map.fetch!(struct, &1)}), encoder)
      end
    end
  end
end

defimpl JSON.Encoder, for: Atom do
  def encode(nil, _encoder), do: "null"
  def encode(boolean, _encoder) when is_boolean(boolean), do: Atom.to_string(boolean)
  def encode(atom, encoder), do: encoder.(Atom.to_string(atom), encoder)
end

defimpl JSON.Encoder, for: [Integer, Float] do
  def encode(number, _encoder), do: to_string(number)
end

defimpl JSON.Encoder, for: BitString do
  def encode(text, _encoder) when is_binary(text), do: [?", escaped(text, ""), ?"]

  defp escaped("", done), do: done

  defp escaped(<<char, rest::binary>>, done) when char in ~c(\"\\\b\f\n\r\t),
    do: escaped(rest, done <> elem(:elixir.escape(<<char>>, "\"", 1), 0))

  defp escaped(<<char, rest::binary>>, done) when char < 32,
    do: escaped(rest, done <> "\\u00" <> Base.encode16(<<char>>))

  defp escaped(<<point::utf8, rest::binary>>, done), do: escaped(rest, <<done::binary, point::utf8>>)
  defp escaped(<<byte, _::binary>>, _done), do: :erlang.error({:invalid_byte, byte})
end

defimpl JSON.Encoder, for: List do
  def encode(list, encoder), do: [?[, Enum.map_intersperse(list, ?,, &encoder.(&1, encoder)), ?]]
end

defimpl JSON.Encoder, for: Map do
  def encode(map, encoder), do: object(:maps.to_list(map), encoder)

  def object(pairs, encoder),
    do: [
      ?{,
      Enum.map_intersperse(pairs, ?,, fn {key, value} ->
        [encoder.(name(key), encoder), ?:, encoder.(value, encoder)]
      end),
      ?}
    ]

  defp name(key), do: if(is_atom(key), do: Atom.to_string(key), else: to_string(key))
end

defimpl JSON.Encoder, for: [Date, Time, NaiveDateTime, DateTime, Duration] do
  def encode(value, _encoder), do: [?", @for.to_iso8601(value), ?"]
end

# `:json` has no formatter, and decodes no stream.
# @difference Data modules

# Erlang writes JSON's null as `:null`, and `nil` is an atom like any other.
defmodule :json do
  def encode(term), do: encode(term, &encode_value/2)
  def encode(term, encoder) when is_function(encoder, 2), do: encoder.(term, encoder)

  def encode_value(atom, encoder) when is_atom(atom), do: encode_atom(atom, encoder)
  def encode_value(number, _encoder) when is_number(number), do: to_string(number)
  def encode_value(text, _encoder) when is_binary(text), do: encode_binary(text)
  def encode_value(list, encoder) when is_list(list), do: encode_list(list, encoder)
  def encode_value(map, encoder) when is_map(map), do: encode_map(map, encoder)
  def encode_value(other, _encoder), do: :erlang.error({:unsupported_type, other})

  def encode_atom(atom, _encoder) when atom in [:null, true, false], do: Atom.to_string(atom)
  def encode_atom(atom, encoder), do: encoder.(Atom.to_string(atom), encoder)
  def encode_integer(integer), do: Integer.to_string(integer)
  def encode_float(float), do: Float.to_string(float)
  def encode_binary(text), do: JSON.Encoder.BitString.encode(text, nil)
  def encode_list(list, encoder) when is_list(list), do: JSON.Encoder.List.encode(list, encoder)
  def encode_map(map, encoder) when is_map(map), do: encode_key_value_list(:maps.to_list(map), encoder)

  def encode_key_value_list(pairs, encoder),
    do: JSON.Encoder.Map.object(Enum.map(pairs, fn {name, value} -> {key(name), value} end), encoder)

  defp key(name) when is_binary(name) or is_atom(name) or is_number(name), do: name

  def decode(text) when is_binary(text) do
    case JSON.decode(text) do
      {:ok, value} -> with_null(value)
      {:error, {:unexpected_end, _offset}} -> :erlang.error(:unexpected_end)
      {:error, {reason, _offset, bytes}} -> :erlang.error({reason, bytes})
    end
  end

  defp with_null(nil), do: :null
  defp with_null(list) when is_list(list), do: Enum.map(list, &with_null/1)
  defp with_null(map) when is_map(map), do: :maps.map(fn _key, value -> with_null(value) end, map)
  defp with_null(other), do: other
end
