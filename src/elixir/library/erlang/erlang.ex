# The data functions of `:erlang` that are not native.
defmodule :erlang do
  def atom_to_list(atom), do: atom |> atom_to_binary() |> String.to_charlist()
  def list_to_atom(list), do: list |> List.to_string() |> binary_to_atom()
  def list_to_existing_atom(list), do: list |> List.to_string() |> binary_to_existing_atom()
  def integer_to_list(integer, base \\ 10), do: integer |> integer_to_binary(base) |> binary_to_list()
  def list_to_integer(list, base \\ 10), do: list |> list_to_binary() |> binary_to_integer(base)
  def float_to_list(float, options \\ []), do: float |> float_to_binary(options) |> binary_to_list()
  def list_to_float(list), do: list |> list_to_binary() |> binary_to_float()
  def binary_to_list(binary), do: :binary.bin_to_list(binary)

  def binary_to_list(binary, first, last),
    do: binary |> binary_part(first - 1, last - first + 1) |> binary_to_list()

  def list_to_binary(list), do: if(is_list(list), do: iolist_to_binary(list), else: error(:badarg))
  def iolist_size(iodata), do: byte_size(iolist_to_binary(iodata))

  def split_binary(binary, size),
    do: {binary_part(binary, 0, size), binary_part(binary, size, byte_size(binary) - size)}

  def binary_part(binary, {start, size}), do: binary_part(binary, start, size)
  def make_tuple(size, item), do: list_to_tuple(:lists.duplicate(size, item))

  def make_tuple(size, item, given),
    do:
      :lists.foldl(
        fn {position, value}, tuple -> setelement(position, tuple, value) end,
        make_tuple(size, item),
        given
      )

  def append(left, right), do: left ++ right
  def subtract(left, right), do: left -- right
  def xor(left, right), do: not left != not right

  def unquote(:and)(left, right),
    do: if(is_boolean(left) and is_boolean(right), do: left and right, else: error(:badarg))

  def unquote(:or)(left, right),
    do: if(is_boolean(left) and is_boolean(right), do: left or right, else: error(:badarg))

  def fun_info(fun), do: Function.info(fun)
  def fun_info(fun, item), do: Function.info(fun, item)

  def pid_to_list(pid) when is_pid(pid),
    do: pid |> inspect() |> String.replace_prefix("#PID", "") |> binary_to_list()

  def crc32(crc \\ 0, iodata) do
    bytes = iodata |> iolist_to_binary() |> binary_to_list()
    bxor(:lists.foldl(&crc_bits(bxor(&2, &1), 8), bxor(crc, 0xFFFFFFFF), bytes), 0xFFFFFFFF)
  end

  defp crc_bits(crc, 0), do: crc
  defp crc_bits(crc, left), do: crc_bits(bxor(bsr(crc, 1), 0xEDB88320 * band(crc, 1)), left - 1)

  def adler32(iodata), do: adler32(1, iodata)

  def adler32(checksum, iodata) do
    add = fn byte, {a, b} -> {rem(a + byte, 65521), rem(a + byte + b, 65521)} end
    bytes = iodata |> iolist_to_binary() |> binary_to_list()
    {a, b} = :lists.foldl(add, {rem(checksum, 65536), div(checksum, 65536)}, bytes)
    b * 65536 + a
  end

  def term_to_iovec(term, options \\ []), do: [term_to_binary(term, options)]
  def iolist_to_iovec(iodata), do: [iolist_to_binary(iodata)] -- [""]

  def ref_to_list(ref) when is_reference(ref),
    do: ref |> inspect() |> String.replace_prefix("#Reference", "#Ref") |> binary_to_list()

  def bitstring_to_list(bits) do
    <<whole::binary-size(div(bit_size(^bits), 8)), rest::bitstring>> = bits
    binary_to_list(whole) ++ ([rest] -- [""])
  end

  def list_to_bitstring(list) when is_list(list) do
    for part <- List.flatten(list),
        into: <<>>,
        do: if(is_bitstring(part), do: part, else: list_to_binary([part]))
  end

  def system_info(item), do: :elixir_system.info(item)
  def memory, do: :elixir_system.memory()
  def memory(kinds) when is_list(kinds), do: for(kind <- kinds, do: {kind, memory(kind)})
  def memory(kind), do: :proplists.get_value(kind, memory(), nil) || error(:badarg)

  def universaltime, do: :calendar.universal_time()
  def localtime, do: :calendar.local_time()
  def date, do: elem(localtime(), 0)
  def time, do: elem(localtime(), 1)
end

defmodule :unicode do
  def characters_to_binary(chardata), do: chardata |> IO.chardata_to_string() |> tap(&String.to_charlist/1)
  def characters_to_list(chardata), do: chardata |> IO.chardata_to_string() |> String.to_charlist()
  def characters_to_nfc_binary(chardata), do: chardata |> characters_to_binary() |> String.normalize(:nfc)
  def characters_to_nfd_binary(chardata), do: chardata |> characters_to_binary() |> String.normalize(:nfd)
end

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

  def reverse(text), do: text |> string() |> String.reverse() |> String.to_charlist()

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

  def trim(text, side \\ :both, unwanted \\ ~c"\t\n\v\f\r \u0085\u200E\u200F\u2028\u2029")
      when side in [:both, :leading, :trailing] do
    drop = &Enum.drop_while(&1, fn char -> char in List.flatten(unwanted) end)
    chars = String.to_charlist(string(text))
    chars = if side == :trailing, do: chars, else: drop.(chars)

    like(
      text,
      string(if side == :leading, do: chars, else: chars |> :lists.reverse() |> drop.() |> :lists.reverse())
    )
  end

  def split(text, separator, where \\ :leading) when where in [:leading, :trailing, :all] do
    matches = if is_empty(separator), do: [], else: :binary.matches(string(text), string(separator))
    chosen = if where == :all, do: matches, else: Enum.take(matches, if(where == :leading, do: 1, else: -1))
    for part <- :elixir.split_at_matches(string(text), chosen, []), do: like(text, part)
  end

  def find(text, wanted) do
    case String.split(string(text), string(wanted), parts: 2) do
      [_, rest] -> like(text, string(wanted) <> rest)
      [_] -> :nomatch
    end
  end

  defp string(chardata), do: IO.chardata_to_string(chardata)
  defp like(model, string), do: if(is_binary(model), do: string, else: String.to_charlist(string))
end
