defmodule :io do
  def format(format), do: format(format, [])
  def format(format, args), do: format(:standard_io, format, args)
  def format(device, format, args), do: IO.write(device, :io_lib.format(format, args))
  def fwrite(format, args \\ []), do: format(format, args)
  def put_chars(device \\ :standard_io, chardata), do: IO.write(device, chardata)
  def nl, do: IO.write("\n")

  def fwrite(device, format, args), do: format(device, format, args)
  def nl(device), do: IO.write(device, "\n")
  def write(device \\ :standard_io, term), do: IO.write(device, :io_lib.write(term))
  def get_line(device \\ :standard_io, prompt), do: IO.gets(device, prompt)
  def get_chars(device \\ :standard_io, prompt, count), do: IO.getn(device, prompt, count)
  def columns(_device \\ :standard_io), do: {:error, :enotsup}
  def rows(_device \\ :standard_io), do: {:error, :enotsup}
  def printable_range, do: :latin1
end

# The format `~p` never wraps lines.
# @difference Values and printing

# The result is a flat charlist, where OTP's is nested. `~p` writes one line.
defmodule :io_lib do
  def format(format, args), do: format |> to_string() |> String.to_charlist() |> walk(args) |> List.flatten()
  def fwrite(format, args), do: format(format, args)
  def write(term), do: term |> term(false) |> String.to_charlist()

  defp walk([?~ | rest], args) do
    {width, rest, args} = number(rest, args)
    {precision, rest, args} = if match?([?. | _], rest), do: number(tl(rest), args), else: {nil, rest, args}

    {pad, rest, args} =
      case {rest, args} do
        {[?., ?* | rest], [pad | args]} -> {pad, rest, args}
        {[?., pad | rest], _} -> {pad, rest, args}
        _ -> {?\s, rest, args}
      end

    {modifiers, rest} = Enum.split_while(rest, &(&1 == ?t))

    case {rest, args} do
      {[?n | rest], _} ->
        [:lists.duplicate(width || 1, ?\n) | walk(rest, args)]

      {[?~ | rest], _} ->
        [:lists.duplicate(width || 1, ?~) | walk(rest, args)]

      {[?i | rest], [_ | args]} ->
        walk(rest, args)

      {[?s | rest], [arg | args]} ->
        [string(characters(arg, modifiers != []), width, precision, pad) | walk(rest, args)]

      {[?c | rest], [arg | args]} when is_integer(arg) ->
        [field(:lists.duplicate(precision || abs(width || 1), arg), width, pad) | walk(rest, args)]

      {[control | rest], [integer, prefix | args]} when control in ~c"xX" and is_integer(integer) ->
        digits = convert(if(control == ?x, do: ?b, else: ?B), abs(integer), precision)
        [field(~c"#{if integer < 0, do: "-"}#{prefix}#{digits}", width, pad) | walk(rest, args)]

      {[?p | rest], [arg | args]} ->
        [String.to_charlist(term(arg, true)) | walk(rest, args)]

      {[control | rest], [arg | args]} ->
        [field(String.to_charlist(convert(control, arg, precision)), width, pad) | walk(rest, args)]

      _ ->
        :erlang.error(:badarg)
    end
  end

  defp walk([char | rest], args), do: [char | walk(rest, args)]
  defp walk([], []), do: []
  defp walk([], _unused), do: :erlang.error(:badarg)

  defp number([?* | rest], [number | args]), do: {number, rest, args}

  defp number([?- | rest], args),
    do: with({number, rest, args} <- number(rest, args), do: {-number, rest, args})

  defp number(format, args) do
    {digits, rest} = Enum.split_while(format, &(&1 in ?0..?9))
    {if(digits != [], do: List.to_integer(digits)), rest, args}
  end

  defp characters(atom, _unicode?) when is_atom(atom), do: Atom.to_charlist(atom)

  defp characters(chardata, true) when is_list(chardata) or is_binary(chardata),
    do: :unicode.characters_to_list(chardata)

  defp characters(iodata, false), do: iodata |> :erlang.iolist_to_binary() |> :binary.bin_to_list()
  defp characters(_other, true), do: :erlang.error(:badarg)

  defp string(chars, width, nil, pad), do: field(Enum.take(chars, abs(width || length(chars))), width, pad)
  defp string(chars, width, precision, pad), do: chars |> string(-precision, nil, pad) |> field(width, pad)

  defp field(chars, nil, _pad), do: chars
  defp field(chars, width, _pad) when length(chars) > abs(width), do: :lists.duplicate(abs(width), ?*)
  defp field(chars, width, pad) when width < 0, do: chars ++ :lists.duplicate(-width - length(chars), pad)
  defp field(chars, width, pad), do: :lists.duplicate(width - length(chars), pad) ++ chars

  defp convert(?w, term, _precision), do: term(term, false)
  defp convert(?B, integer, base) when is_integer(integer), do: Integer.to_string(integer, base || 10)
  defp convert(?b, integer, base), do: String.downcase(convert(?B, integer, base))

  defp convert(?f, float, places) when is_float(float) and places != 0,
    do: :elixir.fixed_point(float, places || 6)

  defp convert(?e, float, digits) when is_float(float),
    do:
      float
      |> :erlang.float_to_binary(scientific: (digits || 6) - 1)
      |> String.replace(~r/(?<=e.)0(?=\d)/, "")

  defp convert(?g, float, digits) when is_float(float) do
    whole = Enum.find(0..4, &(abs(float) < 10 ** &1))

    if whole && abs(float) >= 0.1 && (digits || 6) > whole,
      do: convert(?f, float, (digits || 6) - whole),
      else: convert(?e, float, digits)
  end

  defp convert(control, _arg, _precision) when control in ~c"WP#+lkK",
    do: :elixir.unsupported("the control sequence ~#{[control]}")

  defp convert(_control, _arg, _precision), do: :erlang.error(:badarg)

  ## Terms in Erlang's syntax. With `strings?`, what is printable is written as text.

  defp term(atom, _strings?) when is_atom(atom) do
    name = Atom.to_string(atom)

    reserved =
      ~w(after and andalso band begin bnot bor bsl bsr bxor case catch cond div else end fun if let maybe not of or orelse receive rem try when xor)

    if name =~ ~r/^[a-z][\w@]*\z/ and name not in reserved,
      do: name,
      else: quoted(String.to_charlist(name), "'")
  end

  defp term(number, _strings?) when is_number(number), do: to_string(number)
  defp term(tuple, strings?) when is_tuple(tuple), do: "{#{items(Tuple.to_list(tuple), strings?)}}"

  defp term(list, strings?) when is_list(list),
    do:
      if(strings? and list != [] and printable?(list),
        do: quoted(list, "\""),
        else: "[#{items(list, strings?)}]"
      )

  defp term(map, strings?) when is_map(map),
    do:
      "\#{" <>
        Enum.map_join(:maps.to_list(map), ",", fn {key, value} ->
          "#{term(key, strings?)} => #{term(value, strings?)}"
        end) <> "}"

  defp term(pid, _strings?) when is_pid(pid), do: List.to_string(:erlang.pid_to_list(pid))

  defp term(reference, _strings?) when is_reference(reference),
    do: String.replace(inspect(reference), "Reference", "Ref")

  defp term(fun, _strings?) when is_function(fun), do: String.replace(inspect(fun), "Function", "Fun")

  defp term(bits, strings?) do
    <<whole::binary-size(div(bit_size(^bits), 8)), last::size(rem(bit_size(^bits), 8))>> = bits
    bytes = :binary.bin_to_list(whole)

    cond do
      not is_binary(bits) -> "<<#{Enum.join(bytes ++ ["#{last}:#{rem(bit_size(bits), 8)}"], ",")}>>"
      strings? and bytes != [] and printable?(bytes) -> "<<#{quoted(bytes, "\"")}>>"
      true -> "<<#{Enum.join(bytes, ",")}>>"
    end
  end

  defp items([], _strings?), do: ""
  defp items([last], strings?), do: term(last, strings?)

  defp items([item | rest], strings?) when is_list(rest),
    do: "#{term(item, strings?)},#{items(rest, strings?)}"

  defp items([item | rest], strings?), do: "#{term(item, strings?)}|#{term(rest, strings?)}"

  defp printable?([char | rest]) when char in 32..126 or char in 160..255 or char in 8..13 or char == 27,
    do: printable?(rest)

  defp printable?(rest), do: rest == []

  defp quoted(chars, mark),
    do: mark <> Enum.map_join(chars, &elem(:elixir.escape(<<&1::utf8>>, mark, 1), 0)) <> mark

  def nl, do: ~c"\n"
  def print(term), do: format("~p", [term])
  def write_atom(atom) when is_atom(atom), do: write(atom)
  def write_string(chars), do: String.to_charlist(quoted(chars, "\""))
  def printable_list(term), do: printable?(term)
  def printable_latin1_list(term), do: printable?(term)
  def char_list(term), do: is_list(term) and not List.improper?(term) and Enum.all?(term, &character?/1)

  def deep_char_list(term),
    do:
      is_list(term) and not List.improper?(term) and Enum.all?(term, &(character?(&1) or deep_char_list(&1)))

  def printable_unicode_list(term), do: char_list(term) and printable?(Enum.filter(term, &(&1 < 256)))

  defp character?(term), do: term in 0..0xD7FF or term in 0xE000..0xFFFD or term in 0x10000..0x10FFFF
end

defmodule :io_lib_format do
  def fwrite_g(float), do: Float.to_charlist(float)
end
