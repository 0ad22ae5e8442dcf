defmodule Access do
  @callback fetch(term, key) :: {:ok, term} | :error
  @callback get_and_update(data, key, fun) :: {term, data}
  @callback pop(data, key) :: {term, data}

  def fetch(%_{} = struct, key), do: implemented(struct, :fetch, [key])
  def fetch(map, key) when is_map(map), do: Map.fetch(map, key)
  def fetch(list, key) when is_list(list) and is_atom(key), do: Keyword.fetch(list, key)
  def fetch(nil, _key), do: :error

  def fetch(list, key) when is_list(list) and is_integer(key) do
    raise ArgumentError, """
    the Access module does not support accessing lists by index, got: #{inspect(key)}

    Accessing a list by index is typically discouraged in Elixir, instead we prefer to use the Enum module to manipulate lists as a whole. If you really must access a list element by index, you can use Enum.at/2 or the functions in the List module\
    """
  end

  def fetch(list, key) when is_list(list),
    do:
      raise(
        ArgumentError,
        "the Access module supports only keyword lists (with atom keys), got: #{inspect(key)}\n\nIf you want to search lists of tuples, use List.keyfind/3"
      )

  def fetch!(container, key) do
    case fetch(container, key) do
      {:ok, value} -> value
      :error -> raise KeyError, key: key, term: container
    end
  end

  def get(container, key, default \\ nil)
  def get(map, key, default) when is_non_struct_map(map), do: Map.get(map, key, default)

  def get(container, key, default) when is_map(container) or is_list(container) or container == nil do
    case fetch(container, key) do
      {:ok, value} -> value
      :error -> default
    end
  end

  def get_and_update(%_{} = struct, key, fun), do: implemented(struct, :get_and_update, [key, fun])
  def get_and_update(map, key, fun) when is_map(map), do: Map.get_and_update(map, key, fun)
  def get_and_update(list, key, fun) when is_list(list), do: Keyword.get_and_update(list, key, fun)

  def get_and_update(nil, key, _fun),
    do: raise(ArgumentError, "could not put/update key #{inspect(key)} on a nil value")

  def pop(%_{} = struct, key), do: implemented(struct, :pop, [key])
  def pop(map, key) when is_map(map), do: Map.pop(map, key)
  def pop(list, key) when is_list(list), do: Keyword.pop(list, key)
  def pop(nil, key), do: raise(ArgumentError, "could not pop key #{inspect(key)} on a nil value")

  defp implemented(%module{} = struct, name, args) do
    arity = length(args) + 1

    if not function_exported?(module, name, arity) do
      reason =
        "#{inspect(module)} does not implement the Access behaviour\n\n" <>
          "You can use the \"struct.field\" syntax to access struct fields. " <>
          "You can also use Access.key!/1 to access struct fields dynamically inside get_in/put_in/update_in"

      raise UndefinedFunctionError, module: module, function: name, arity: arity, reason: reason
    end

    apply(module, name, [struct | args])
  end

  ## Accessors

  def key(key, default \\ nil) do
    fn
      :get, map, next ->
        next.(Map.get(map, key, default))

      :get_and_update, map, next ->
        change(Map.get(map, key, default), next, &Map.put(map, key, &1), fn -> Map.delete(map, key) end)
    end
  end

  def key!(key) do
    expecting(&is_map/1, "Access.key!/1 expected a map/struct", fn
      :get, map, next -> next.(Map.fetch!(map, key))
      :get_and_update, map, next -> Map.get_and_update!(map, key, next)
    end)
  end

  def elem(index) when is_integer(index) and index >= 0 do
    expecting(&is_tuple/1, "Access.elem/1 expected a tuple", fn
      :get, tuple, next ->
        next.(elem(tuple, index))

      :get_and_update, tuple, next ->
        change(elem(tuple, index), next, &put_elem(tuple, index, &1), fn ->
          raise "cannot pop data from a tuple"
        end)
    end)
  end

  def at(index) when is_integer(index), do: one("Access.at/1", fn _ -> index end, fn _ -> nil end)
  def at!(index) when is_integer(index), do: one("Access.at!/1", fn _ -> index end, &Enum.fetch!(&1, index))

  def find(fun) when is_function(fun, 1),
    do: one("Access.find/1", &(Enum.find_index(&1, fun) || length(&1)), fn _ -> nil end)

  def all, do: many("Access.all/0", fn _ -> fn _, _ -> true end end)

  def filter(fun) when is_function(fun, 1),
    do: many("Access.filter/1", fn _ -> fn item, _ -> fun.(item) end end)

  def slice(%Range{step: step} = range) when step > 0 do
    chosen = fn list ->
      indexes = MapSet.new(Enum.slice(0..(length(list) - 1)//1, range))
      fn _, index -> index in indexes end
    end

    fn
      operation, list, next when is_list(list) -> many("", chosen).(operation, list, next)
      _, other, _ -> raise ArgumentError, "Access.slice/1 expected a list, got: #{inspect(other)}"
    end
  end

  def slice(%Range{} = range),
    do:
      raise(
        ArgumentError,
        "Access.slice/1 does not accept ranges with negative steps, got: #{inspect(range)}"
      )

  def values do
    expecting(&(is_map(&1) or Keyword.keyword?(&1)), "Access.values/0 expected a map or a keyword list", fn
      :get, pairs, next ->
        for {_, value} <- Enum.to_list(pairs), do: next.(value)

      :get_and_update, pairs, next ->
        changes = for {key, value} <- pairs, do: change(value, next, &[{key, &1}], fn -> [] end)
        {values, kept} = Enum.unzip(changes)
        {values, kept |> Enum.concat() |> Enum.into(if(is_map(pairs), do: %{}, else: []))}
    end)
  end

  defp one(name, index_in, missing) do
    expecting(&is_list/1, "#{name} expected a list", fn operation, list, next ->
      index = index_in.(list)

      case {operation, Enum.fetch(list, index)} do
        {:get, {:ok, item}} ->
          next.(item)

        {:get, :error} ->
          next.(missing.(list))

        {_, {:ok, item}} ->
          change(item, next, &List.replace_at(list, index, &1), fn -> List.delete_at(list, index) end)

        {_, :error} ->
          {missing.(list), list}
      end
    end)
  end

  defp many(name, chosen_in) do
    expecting(&is_list/1, "#{name} expected a list", fn operation, list, next ->
      chosen? = chosen_in.(list)

      if operation == :get do
        for {item, index} <- Enum.with_index(list), chosen?.(item, index), do: next.(item)
      else
        {kept, values} =
          Enum.flat_map_reduce(Enum.with_index(list), [], fn {item, index}, values ->
            if chosen?.(item, index),
              do:
                with({value, kept} <- change(item, next, &[&1], fn -> [] end), do: {kept, [value | values]}),
              else: {[item], values}
          end)

        {:lists.reverse(values), kept}
      end
    end)
  end

  defp change(current, next, put, delete) do
    case next.(current) do
      {value, new} -> {value, put.(new)}
      :pop -> {current, delete.()}
    end
  end

  defp expecting(valid?, expectation, accessor),
    do: &if(valid?.(&2), do: accessor.(&1, &2, &3), else: raise("#{expectation}, got: #{inspect(&2)}"))
end

# What `get_in`, `put_in` and the like do with a list of keys, and how their macros read a path such as `users[id].name`.
defmodule Access.Path do
  def get(data, []), do: data
  def get(nil, _keys), do: nil
  def get(data, [accessor | rest]) when is_function(accessor), do: accessor.(:get, data, &get(&1, rest))
  def get(data, [key | rest]), do: get(data[key], rest)

  def get_and_update(data, [], fun), do: fun.(data)

  def get_and_update(data, [accessor | rest], fun) when is_function(accessor, 3),
    do: accessor.(:get_and_update, data, &get_and_update(&1, rest, fun))

  def get_and_update(data, [key | rest], fun),
    do: Access.get_and_update(data, key, &get_and_update(&1, rest, fun))

  def pop(nil, _keys), do: :pop
  def pop(data, [accessor]) when is_function(accessor), do: accessor.(:get_and_update, data, fn _ -> :pop end)
  def pop(data, [key]), do: Access.pop(data, key)
  def pop(data, [key | rest]), do: get_and_update(data, [key], &pop(&1, rest))

  # The root and the keys. A key that is a function stays a key.
  def split(path, name) do
    case split_path(path, []) do
      {_, []} ->
        raise ArgumentError,
              "expected expression given to #{name} to access at least one element, got: #{Macro.to_string(path)}"

      parts ->
        parts
    end
  end

  defp split_path({{:., _, [Access, :get]}, _, [data, key]}, keys),
    do: split_path(data, [quote(do: Access.Path.plain(unquote(key))) | keys])

  defp split_path({{:., _, [{name, _, _} = data, field]}, _, []}, keys)
       when is_atom(field) and name not in [:__aliases__, :__MODULE__],
       do: split_path(data, [quote(do: Access.key!(unquote(field))) | keys])

  defp split_path(root, keys), do: {root, keys}

  def plain(key) when is_function(key),
    do: fn
      :get, data, next -> next.(data[key])
      :get_and_update, data, next -> Access.get_and_update(data, key, next)
    end

  def plain(key), do: key
end
