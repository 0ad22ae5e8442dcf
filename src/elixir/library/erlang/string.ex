# A result is a binary for a binary, and otherwise a flat charlist.
defmodule :string do
  import Kernel, except: [length: 1]

  def length(text), do: String.length(string(text))
  def is_empty(text), do: string(text) == ""
  def equal(left, right), do: string(left) == string(right)
  def uppercase(text), do: like(text, String.upcase(string(text)))
  def lowercase(text), do: like(text, String.downcase(string(text)))

  def titlecase(text),
    do:
      with(
        {first, rest} <- String.split_at(string(text), 1),
        do: like(text, String.capitalize(first) <> rest)
      )

  def reverse(text), do: :lists.reverse(to_graphemes(text))

  def slice(text, start, count \\ :infinity),
    do: like(text, String.slice(string(text), start, min(count, length(text))))

  def lexemes(text, separators),
    do:
      for(
        part <- String.split(string(text), Enum.map(separators, &string([&1])), trim: true),
        do: like(text, part)
      )

  def tokens(text, separators) when is_list(text), do: lexemes(text, separators)

  def join(parts, separator) when is_list(separator),
    do: parts |> Enum.intersperse(separator) |> :lists.append()

  def to_upper(list) when is_list(list), do: Enum.map(list, &to_upper/1)

  def to_upper(char),
    do: if(char in ?a..?z or (char in 0xE0..0xFE and char != 0xF7), do: char - 32, else: char)

  def to_lower(list) when is_list(list), do: Enum.map(list, &to_lower/1)

  def to_lower(char),
    do: if(char in ?A..?Z or (char in 0xC0..0xDE and char != 0xD7), do: char + 32, else: char)

  def to_integer(text) do
    case Integer.parse(string(text)) do
      {integer, rest} -> {integer, like(text, rest)}
      :error -> {:error, :no_integer}
    end
  end

  def trim(text, side \\ :both, unwanted \\ [~c"\r\n" | ~c"\t\n\v\f\r \u0085\u200E\u200F\u2028\u2029"])
      when side in [:both, :leading, :trailing] do
    drop = &Enum.drop_while(&1, fn char -> char in unwanted end)
    chars = to_graphemes(text)
    chars = if side == :trailing, do: chars, else: drop.(chars)

    like(
      text,
      string(if side == :leading, do: chars, else: chars |> :lists.reverse() |> drop.() |> :lists.reverse())
    )
  end

  def split(text, separator, where \\ :leading) when where in [:leading, :trailing, :all] do
    matches = if is_empty(separator), do: [], else: :binary.matches(string(text), string(separator))

    chosen =
      case {where, :lists.reverse(matches)} do
        {:all, _} -> matches
        {:trailing, [last | _]} -> [last_overlapping(string(text), string(separator), last)]
        _ -> Enum.take(matches, 1)
      end

    for part <- :elixir.split_at_matches(string(text), chosen, []), do: like(text, part)
  end

  defp last_overlapping(text, wanted, {start, size}) do
    starts = min(start + size - 1, byte_size(text) - size)..start//-1
    {Enum.find(starts, &(binary_part(text, &1, size) == wanted)), size}
  end

  def find(text, wanted) do
    case String.split(string(text), string(wanted), parts: 2) do
      [_, rest] -> like(text, string(wanted) <> rest)
      [_] -> :nomatch
    end
  end

  defp string(chardata), do: IO.chardata_to_string(chardata)
  defp like(model, string), do: if(is_binary(model), do: string, else: String.to_charlist(string))

  def casefold(text), do: like(text, text |> string() |> String.upcase() |> String.downcase())

  def equal(left, right, ignores_case?),
    do: if(ignores_case?, do: equal(casefold(left), casefold(right)), else: equal(left, right))

  def chomp(text), do: like(text, String.replace(string(text), ~r/(\r?\n)+\z/, ""))
  def jaro_similarity(left, right), do: String.jaro_distance(string(left), string(right))

  def nth_lexeme(text, position, separators),
    do: Enum.at(lexemes(text, separators), position - 1, like(text, ""))

  def find(text, wanted, :leading), do: find(text, wanted)

  def find(text, wanted, :trailing) do
    with [_, rest] <- split(string(text), wanted, :trailing),
         do: like(text, string(wanted) <> rest),
         else: (_ -> :nomatch)
  end

  def prefix(text, prefix) do
    if String.starts_with?(string(text), string(prefix)),
      do: like(text, String.replace_prefix(string(text), string(prefix), "")),
      else: :nomatch
  end

  def replace(text, wanted, new, where \\ :leading), do: Enum.intersperse(split(text, wanted, where), new)

  def pad(text, width, side \\ :trailing, char \\ ?\s) do
    missing = max(width - length(text), 0)
    half = List.duplicate(char, div(missing, 2))

    case side do
      :trailing -> [text | List.duplicate(char, missing)]
      :leading -> [List.duplicate(char, missing), text]
      :both -> [half, text, half | List.duplicate(char, rem(missing, 2))]
    end
  end

  def to_graphemes(text), do: Enum.map(String.graphemes(string(text)), &cluster/1)

  def next_grapheme(text),
    do:
      with(
        {first, rest} <- String.next_grapheme(string(text)),
        do: [cluster(first) | like(text, rest)],
        else: (nil -> [])
      )

  def next_codepoint(text),
    do: with(<<first::utf8, rest::binary>> <- string(text), do: [first | like(text, rest)], else: ("" -> []))

  defp cluster(grapheme), do: with([char] <- String.to_charlist(grapheme), do: char)

  def to_float(text) do
    pointed = String.replace(string(text), ~r/^[+-]?\d+\K,/, ".")

    case pointed =~ ~r/^[+-]?\d+\.\d/ && Float.parse(pointed) do
      {float, rest} -> {float, like(text, rest)}
      _ -> {:error, :no_float}
    end
  end

  ## The obsolete functions on charlists

  def len(list), do: Kernel.length(list)
  def concat(left, right), do: left ++ right
  def chars(char, count, tail \\ []), do: List.duplicate(char, count) ++ tail
  def copies(list, count), do: :lists.append(List.duplicate(list, count))
  def chr(list, char), do: str(list, [char])
  def str(_list, []), do: 0
  def str(list, wanted), do: Enum.find(1..len(list)//1, 0, &:lists.prefix(wanted, Enum.drop(list, &1 - 1)))
  def substr(list, start), do: :lists.nthtail(start - 1, list)
  def substr(list, start, count), do: :lists.sublist(list, start, count)
  def sub_string(list, start), do: substr(list, start)
  def sub_string(list, start, stop), do: substr(list, start, stop - start + 1)
  def left(list, width, char \\ ?\s), do: Enum.take(list ++ chars(char, width), width)
  def right(list, width, char \\ ?\s), do: Enum.take(chars(char, width, list), -width)

  def strip(list, side \\ :both, char \\ ?\s) when is_list(list),
    do: trim(list, Map.fetch!(%{both: :both, left: :leading, right: :trailing}, side), [char])
end
