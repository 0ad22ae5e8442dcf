defprotocol Enumerable do
  def reduce(enumerable, command, fun)
  def count(enumerable)
  def member?(enumerable, item)
  def slice(enumerable)
end

defimpl Enumerable, for: List do
  def reduce([item | rest], {:cont, acc}, fun), do: reduce(rest, fun.(item, acc), fun)
  def reduce([], {:cont, acc}, _fun), do: {:done, acc}
  def reduce(_list, {:halt, acc}, _fun), do: {:halted, acc}
  def reduce(list, {:suspend, acc}, fun), do: {:suspended, acc, &reduce(list, &1, fun)}
  def count(list), do: {:ok, length(list)}
  def member?(list, item), do: {:ok, :lists.member(item, list)}
  def slice(_list), do: {:error, __MODULE__}
end

defimpl Enumerable, for: Map do
  def reduce(map, command, fun), do: Enumerable.List.reduce(:maps.to_list(map), command, fun)
  def count(map), do: {:ok, map_size(map)}
  def member?(map, {key, value}), do: {:ok, match?(%{^key => ^value}, map)}
  def member?(_map, _other), do: {:ok, false}
  def slice(map), do: {:ok, map_size(map), &:maps.to_list/1}
end

defimpl Enumerable, for: MapSet do
  def reduce(set, command, fun), do: Enumerable.List.reduce(MapSet.to_list(set), command, fun)
  def count(set), do: {:ok, MapSet.size(set)}
  def member?(set, item), do: {:ok, MapSet.member?(set, item)}
  def slice(set), do: {:ok, MapSet.size(set), &MapSet.to_list/1}
end

defimpl Enumerable, for: Range do
  def reduce(%{first: first, last: last, step: step}, command, fun), do: walk(first, last, step, command, fun)

  defp walk(_next, _last, _step, {:halt, acc}, _fun), do: {:halted, acc}
  defp walk(next, last, step, {:suspend, acc}, fun), do: {:suspended, acc, &walk(next, last, step, &1, fun)}

  defp walk(next, last, step, {:cont, acc}, _fun)
       when (step > 0 and next > last) or (step < 0 and next < last), do: {:done, acc}

  defp walk(next, last, step, {:cont, acc}, fun), do: walk(next + step, last, step, fun.(next, acc), fun)

  def count(range), do: {:ok, Range.size(range)}
  def member?(range, item), do: {:ok, :elixir.member?(item, range)}
  def slice(range), do: {:ok, Range.size(range), &Enum.to_list/1}
end

defimpl Enumerable, for: Function do
  def reduce(function, command, fun) when is_function(function, 2), do: function.(command, fun)

  def reduce(function, _command, _fun) do
    raise Protocol.UndefinedError,
      protocol: @protocol,
      value: function,
      description: "only anonymous functions of arity 2 are enumerable"
  end

  def count(_function), do: {:error, __MODULE__}
  def member?(_function, _item), do: {:error, __MODULE__}
  def slice(_function), do: {:error, __MODULE__}
end

defimpl Enumerable, for: Stream do
  def reduce(%{enum: source, funs: [run]}, command, fun), do: run.(source, command, fun)
  def count(_stream), do: {:error, __MODULE__}
  def member?(_stream, _item), do: {:error, __MODULE__}
  def slice(_stream), do: {:error, __MODULE__}
end

defprotocol Collectable do
  def into(collectable)
end

defimpl Collectable, for: List do
  def into(list),
    do:
      {[],
       fn
         items, {:cont, item} -> [item | items]
         items, :done -> list ++ :lists.reverse(items)
         _, :halt -> :ok
       end}
end

defimpl Collectable, for: Map do
  def into(map) do
    collector = fn
      map, {:cont, {key, value}} ->
        :maps.put(key, value, map)

      map, :done ->
        map

      _, :halt ->
        :ok

      _, {:cont, other} ->
        raise ArgumentError, "collecting into a map requires {key, value} tuples, got: #{inspect(other)}"
    end

    {map, collector}
  end
end

defimpl Collectable, for: MapSet do
  def into(set),
    do:
      {set,
       fn
         set, {:cont, item} -> MapSet.put(set, item)
         set, :done -> set
         _, :halt -> :ok
       end}
end

defimpl Collectable, for: BitString do
  def into(bits) do
    collector = fn
      bits, {:cont, more} when is_bitstring(more) ->
        <<bits::bits, more::bits>>

      bits, :done ->
        bits

      _, :halt ->
        :ok

      _, {:cont, other} ->
        raise ArgumentError, "collecting into a binary requires a bitstring, got: #{inspect(other)}"
    end

    {bits, collector}
  end
end
