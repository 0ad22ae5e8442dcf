# `:json.decode/3` and `JSON.decode/3`, which build the value with the caller's functions.
defmodule :elixir_json do
  def erlang_decode(text, acc, decoders) when is_binary(text) and is_map(decoders) do
    case decode(text, acc, decoders) do
      {:error, {:unexpected_end, _offset}} -> :erlang.error(:unexpected_end)
      {:error, {reason, _offset, bytes}} -> :erlang.error({reason, bytes})
      decoded -> decoded
    end
  end

  def elixir_decode(text, acc, decoders) when is_binary(text) and is_list(decoders),
    do: decode(text, acc, decoders |> Keyword.put_new(:null, nil) |> Map.new())

  defp decode(text, acc, decoders) do
    {value, acc, rest} = value(skip(text), acc, Map.merge(defaults(), decoders))
    {value, acc, if(skip(rest) == "", do: "", else: rest)}
  catch
    {__MODULE__, ""} ->
      {:error, {:unexpected_end, byte_size(text)}}

    {__MODULE__, <<byte, _::binary>> = rest} ->
      {:error, {:invalid_byte, byte_size(text) - byte_size(rest), byte}}

    {__MODULE__, {:sequence, bytes, rest}} ->
      {:error, {:unexpected_sequence, byte_size(text) - byte_size(rest), bytes}}
  end

  defp defaults do
    %{
      array_start: fn _outer -> [] end,
      array_push: &[&1 | &2],
      array_finish: &{:lists.reverse(&1), &2},
      object_start: fn _outer -> [] end,
      object_push: &[{&1, &2} | &3],
      object_finish: &{Map.new(&1), &2},
      integer: &String.to_integer/1,
      float: &String.to_float/1,
      string: & &1,
      null: :null
    }
  end

  defp value("[" <> rest, outer, decoders) do
    {acc, rest} = items(skip(rest), ?], decoders.array_start.(outer), &element(&1, &2, decoders))
    {array, outer} = decoders.array_finish.(acc, outer)
    {array, outer, rest}
  end

  defp value("{" <> rest, outer, decoders) do
    {acc, rest} = items(skip(rest), ?}, decoders.object_start.(outer), &pair(&1, &2, decoders))
    {object, outer} = decoders.object_finish.(acc, outer)
    {object, outer, rest}
  end

  defp value(text, acc, decoders) do
    {value, rest} = scalar(text)
    {decoded(value, binary_part(text, 0, byte_size(text) - byte_size(rest)), decoders), acc, rest}
  end

  # The tag tells a syntax error from what a decoder throws.
  defp scalar(text) do
    JSON.__value__(text)
  catch
    problem -> throw({__MODULE__, blamed(text, problem)})
  end

  # OTP blames the second letter of a misspelt word, or the end of the text if nothing follows the word.
  defp blamed(<<first, rest::binary>>, _problem) when first in ~c"tfn",
    do: if(byte_size(rest) > if(first == ?f, do: 4, else: 3), do: rest, else: "")

  defp blamed(_text, problem), do: problem

  defp decoded(nil, _written, decoders), do: decoders.null
  defp decoded(value, _written, _decoders) when is_boolean(value), do: value
  defp decoded(value, _written, decoders) when is_binary(value), do: decoders.string.(value)
  defp decoded(value, written, decoders) when is_integer(value), do: decoders.integer.(written)

  defp decoded(_float, written, decoders),
    do: decoders.float.(if written =~ ".", do: written, else: String.replace(written, ["e", "E"], ".0e"))

  defp items(<<closing, rest::binary>>, closing, acc, _read), do: {acc, rest}
  defp items(text, closing, acc, read), do: more_items(text, closing, acc, read)

  defp more_items(text, closing, acc, read) do
    {acc, rest} = read.(text, acc)

    case skip(rest) do
      "," <> rest -> more_items(skip(rest), closing, acc, read)
      rest -> {acc, expect(rest, closing)}
    end
  end

  defp element(text, acc, decoders) do
    {value, acc, rest} = value(text, acc, decoders)
    {decoders.array_push.(value, acc), rest}
  end

  defp pair(text, acc, decoders) do
    expect(text, ?")
    {key, acc, rest} = value(text, acc, decoders)
    {value, acc, rest} = rest |> skip() |> expect(?:) |> skip() |> value(acc, decoders)
    {decoders.object_push.(key, value, acc), rest}
  end

  defp expect(<<byte, rest::binary>>, byte), do: rest
  defp expect(text, _byte), do: throw({__MODULE__, text})

  defp skip(<<space, rest::binary>>) when space in ~c" \t\r\n", do: skip(rest)
  defp skip(text), do: text
end
