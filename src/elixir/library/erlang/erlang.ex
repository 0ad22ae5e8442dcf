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

  def error(reason, arguments, _options), do: error(reason, arguments)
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
  def statistics(item), do: :elixir_system.statistics(item)
  def memory, do: :elixir_system.memory()
  def memory(kinds) when is_list(kinds), do: for(kind <- kinds, do: {kind, memory(kind)})
  def memory(kind), do: :proplists.get_value(kind, memory(), nil) || error(:badarg)

  def universaltime, do: :calendar.universal_time()
  def localtime, do: :calendar.local_time()
  def date, do: elem(localtime(), 0)
  def time, do: elem(localtime(), 1)
end
