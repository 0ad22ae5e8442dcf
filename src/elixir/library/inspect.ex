defmodule Inspect.Printer do
  def to_string(term, _options), do: :erlang.iolist_to_binary(text(term))

  defp text(atom) when atom in [nil, true, false], do: :erlang.atom_to_binary(atom)

  defp text(atom) when is_atom(atom) do
    case :erlang.atom_to_binary(atom) do
      "Elixir." <> name -> name
      name -> [":", name]
    end
  end

  defp text(binary) when is_binary(binary), do: [?", binary, ?"]
  defp text(number) when is_number(number), do: "#{number}"
  defp text(list) when is_list(list), do: ["[", items(list), "]"]
  defp text(tuple) when is_tuple(tuple), do: ["{", items(:erlang.tuple_to_list(tuple)), "}"]
  defp text(map) when is_map(map), do: ["%{", items(:maps.to_list(map)), "}"]
  defp text(other), do: ["#", text(:elixir.type_of(other)), "<>"]

  defp items([]), do: []
  defp items([last]), do: text(last)
  defp items([item | rest]) when is_list(rest), do: [text(item), ", " | items(rest)]
  defp items([item | rest]), do: [text(item), " | ", text(rest)]
end
