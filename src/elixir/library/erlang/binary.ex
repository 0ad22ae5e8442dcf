defmodule :binary do
  def compile_pattern(pattern), do: pattern
  def match(subject, pattern), do: List.first(:elixir.find_all(subject, pattern, 1), :nomatch)
  def matches(subject, pattern), do: :elixir.find_all(subject, pattern, :all)
  def part(subject, start, size), do: binary_part(subject, start, size)
  def part(subject, {start, size}), do: binary_part(subject, start, size)
  def at(subject, position), do: with(<<byte>> <- binary_part(subject, position, 1), do: byte)
  def first(subject), do: at(subject, 0)
  def last(subject), do: at(subject, byte_size(subject) - 1)
  def copy(subject), do: copy(subject, 1)
  def list_to_bin(list), do: :erlang.iolist_to_binary(list)
  def encode_unsigned(number) when number >= 0, do: number |> Integer.digits(256) |> list_to_bin()
  def decode_unsigned(subject), do: subject |> bin_to_list() |> Integer.undigits(256)

  def encode_unsigned(number, :big), do: encode_unsigned(number)
  def encode_unsigned(number, :little), do: reversed(encode_unsigned(number))
  def decode_unsigned(subject, :big), do: decode_unsigned(subject)
  def decode_unsigned(subject, :little), do: decode_unsigned(reversed(subject))
  def encode_hex(subject), do: Base.encode16(subject)
  def encode_hex(subject, :uppercase), do: Base.encode16(subject)
  def encode_hex(subject, :lowercase), do: Base.encode16(subject, case: :lower)

  def decode_hex(text),
    do:
      with({:ok, bytes} <- Base.decode16(text, case: :mixed), do: bytes, else: (_ -> :erlang.error(:badarg)))

  def bin_to_list(subject, {start, size}), do: bin_to_list(subject, start, size)
  def bin_to_list(subject, start, size), do: subject |> part(start, size) |> bin_to_list()
  def join(parts, separator), do: parts |> Enum.intersperse(separator) |> list_to_bin()
  def longest_common_suffix(subjects), do: subjects |> Enum.map(&reversed/1) |> longest_common_prefix()

  def longest_common_prefix([_ | _] = subjects),
    do:
      subjects
      |> Enum.map(&bin_to_list/1)
      |> Enum.zip_with(&Enum.uniq/1)
      |> Enum.take_while(&(length(&1) == 1))
      |> length()

  defp reversed(subject), do: subject |> bin_to_list() |> :lists.reverse() |> list_to_bin()

  # Whether a larger binary shares its bytes is known only to the BEAM.
  def referenced_byte_size(subject) when byte_size(subject) <= 64, do: byte_size(subject)

  def referenced_byte_size(subject) when is_binary(subject),
    do: :elixir.unsupported("the referenced size of a binary of over 64 bytes")

  def match(subject, pattern, options), do: List.first(matches(subject, pattern, options), :nomatch)

  def matches(subject, pattern, options) do
    :proplists.get_keys(options) -- [:scope] == [] or :erlang.error(:badarg)
    {start, size} = :proplists.get_value(:scope, options, {0, byte_size(subject)})

    for {at, length} <- matches(part(subject, start, size), pattern),
        do: {at + min(start, start + size), length}
  end

  def split(subject, pattern, options \\ []) do
    known!(options, [:global, :scope, :trim, :trim_all])
    parts = :elixir.split_at_matches(subject, chosen(subject, pattern, options), trim: :trim_all in options)
    if :trim in options, do: :lists.reverse(Enum.drop_while(:lists.reverse(parts), &(&1 == ""))), else: parts
  end

  def replace(subject, pattern, new, options \\ []) do
    known!(options, [:global, :scope])
    replacement = fn span -> if is_function(new, 1), do: new.(part(subject, span)), else: new end

    :elixir.replace_matches(
      subject,
      for(span <- chosen(subject, pattern, options), do: {span, replacement.(span)})
    )
  end

  defp chosen(subject, pattern, []), do: :elixir.find_all(subject, pattern, 1)

  defp chosen(subject, pattern, options),
    do:
      with(
        all <- matches(subject, pattern, for({:scope, _} = scope <- options, do: scope)),
        do: if(:global in options, do: all, else: Enum.take(all, 1))
      )

  defp known!(options, names) do
    for name <- :proplists.get_keys(options) -- names,
        do: :elixir.unsupported("the option #{inspect(name)} of :binary")
  end
end
