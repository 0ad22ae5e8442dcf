# Addresses as data. A simulated node has no sockets.
defmodule :inet do
  def is_ipv4_address(term), do: address?(term, 4, 255)
  def is_ipv6_address(term), do: address?(term, 8, 65_535)
  def is_ip_address(term), do: is_ipv4_address(term) or is_ipv6_address(term)

  defp address?(term, size, largest),
    do: is_tuple(term) and tuple_size(term) == size and Enum.all?(Tuple.to_list(term), &(&1 in 0..largest))

  def parse_address(text),
    do: with({:error, _} <- parse_ipv4_address(text), do: parse_ipv6strict_address(text))

  def parse_strict_address(text),
    do: with({:error, _} <- parse_ipv4strict_address(text), do: parse_ipv6strict_address(text))

  def parse_ipv4strict_address(text) do
    if is_list(text) and List.to_string(text) =~ ~r/^((0|[1-9]\d*)\.){3}(0|[1-9]\d*)\z/,
      do: parse_ipv4_address(text),
      else: {:error, :einval}
  end

  # As in C, a part may be octal or hexadecimal, and the last one fills the bytes that remain.
  def parse_ipv4_address(text) when is_list(text) do
    {first, [last]} = text |> List.to_string() |> String.split(".") |> Enum.map(&number/1) |> Enum.split(-1)
    size = 32 - 8 * length(first)

    if size > 0 and Enum.all?(first, &(&1 in 0..255)) and last in 0..(2 ** size - 1),
      do: {:ok, List.to_tuple(first ++ :binary.bin_to_list(<<last::size(size)>>))},
      else: {:error, :einval}
  end

  def parse_ipv4_address(_other), do: {:error, :einval}

  defp number(text) do
    cond do
      text =~ ~r/^0[xX][\da-fA-F]+\z/ -> String.to_integer(String.slice(text, 2, 99), 16)
      text =~ ~r/^0[0-7]*\z/ -> String.to_integer(text, 8)
      text =~ ~r/^[1-9]\d*\z/ -> String.to_integer(text)
      true -> nil
    end
  end

  def parse_ipv6strict_address(text) when is_list(text) do
    halves = text |> List.to_string() |> String.replace(~r/%\w+\z/, "") |> String.split("::")

    words =
      case Enum.map(halves, &words(if(&1 == "", do: [], else: String.split(&1, ":")))) do
        [all] ->
          all

        [left, right] when length(left) + length(right) < 8 ->
          left ++ List.duplicate(0, 8 - length(left ++ right)) ++ right

        _ ->
          []
      end

    if is_ipv6_address(List.to_tuple(words)), do: {:ok, List.to_tuple(words)}, else: {:error, :einval}
  end

  def parse_ipv6strict_address(_other), do: {:error, :einval}

  defp words([]), do: []

  defp words([group | rest]) do
    case rest == [] && parse_ipv4strict_address(String.to_charlist(group)) do
      {:ok, {a, b, c, d}} -> [256 * a + b, 256 * c + d]
      _ -> [if(group =~ ~r/^[\da-fA-F]{1,4}\z/, do: String.to_integer(group, 16)) | words(rest)]
    end
  end

  def ntoa(address) do
    if is_ip_address(address), do: String.to_charlist(text(Tuple.to_list(address))), else: {:error, :einval}
  end

  defp text([_, _, _, _] = bytes), do: Enum.join(bytes, ".")

  defp text([0, 0, 0, 0, 0, mark, high, low]) when mark == 65_535 or (mark == 0 and (high > 0 or low > 1)),
    do: if(mark == 0, do: "::", else: "::ffff:") <> text(:binary.bin_to_list(<<high::16, low::16>>))

  defp text(words) do
    full = ":" <> Enum.map_join(words, &(String.downcase(Integer.to_string(&1, 16)) <> ":"))

    zeros =
      Enum.find(for(count <- 8..2//-1, do: String.duplicate(":0", count) <> ":"), &String.contains?(full, &1))

    short = if zeros, do: String.replace(full, zeros, "::", global: false), else: full
    String.replace(short, ~r/^:(?!:)|(?<!:):$/, "")
  end
end
