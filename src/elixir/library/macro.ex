defmodule Macro do
  def escape({left, right}), do: {escape(left), escape(right)}
  def escape(tuple) when is_tuple(tuple), do: {:{}, [], escape(:erlang.tuple_to_list(tuple))}
  def escape(map) when is_map(map), do: {:%{}, [], escape(:maps.to_list(map))}
  def escape([item | rest]) when is_list(rest), do: [escape(item) | escape(rest)]
  def escape([item | rest]), do: [{:|, [], [escape(item), escape(rest)]}]
  def escape(other), do: other

  def struct_info!(module, _env),
    do: :elixir.struct_info(module) || raise(ArgumentError, "#{inspect(module)}.__struct__/1 is undefined, cannot expand struct #{inspect(module)}")

  def prewalk(ast, fun), do: ast |> fun.() |> map_children(&prewalk(&1, fun))
  def postwalk(ast, fun), do: ast |> map_children(&postwalk(&1, fun)) |> fun.()

  defp map_children({target, meta, args}, fun),
    do: {if(is_atom(target), do: target, else: fun.(target)), meta, map_children(args, fun)}

  defp map_children({left, right}, fun), do: {fun.(left), fun.(right)}
  defp map_children([item | rest], fun), do: [fun.(item) | map_children(rest, fun)]
  defp map_children(other, _fun), do: other
end

defmodule Module do
  def concat(left, right), do: concat([left, right])
  def concat(parts) when is_list(parts), do: parts |> Enum.reject(&is_nil/1) |> Enum.reduce("Elixir", &append/2) |> :erlang.binary_to_atom()

  defp append(part, name) do
    case to_string(part) do
      "Elixir" when name == "Elixir" -> name
      "Elixir." <> rest -> name <> "." <> rest
      "." <> rest -> name <> "." <> rest
      rest -> name <> "." <> rest
    end
  end
end
