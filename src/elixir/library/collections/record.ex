defmodule Record do
  defguard is_record(data) when is_tuple(data) and tuple_size(data) > 0 and is_atom(elem(data, 0))

  defguard is_record(data, kind)
           when is_atom(kind) and is_tuple(data) and tuple_size(data) > 0 and elem(data, 0) == kind

  defmacro defrecord(name, tag \\ nil, fields), do: :elixir_record.definition(:defmacro, name, tag, fields)
  defmacro defrecordp(name, tag \\ nil, fields), do: :elixir_record.definition(:defmacrop, name, tag, fields)

  # The macros of a record call these. `fields` has the quoted defaults.
  def __fields__(kind, fields) do
    Enum.map(fields, fn
      {key, value} when is_atom(key) -> {key, Macro.escape(value)}
      key when is_atom(key) -> {key, nil}
      other -> raise ArgumentError, "#{kind} fields must be atoms, got: #{inspect(other)}"
    end)
  end

  def __access__(tag, fields, argument, caller) do
    cond do
      is_atom(argument) -> :elixir_record.index(tag, fields, argument)
      Keyword.keyword?(argument) -> :elixir_record.create(tag, fields, argument, caller)
      true -> quote(do: Record.__keyword__(unquote(tag), unquote(Keyword.keys(fields)), unquote(argument)))
    end
  end

  def __access__(tag, fields, record, key, _caller) when is_atom(key),
    do: quote(do: :erlang.element(unquote(:elixir_record.index(tag, fields, key) + 1), unquote(record)))

  def __access__(tag, fields, record, changes, caller) do
    Keyword.keyword?(changes) ||
      raise ArgumentError,
            "expected arguments to be a compile time atom or a keyword list, got: #{Macro.to_string(changes)}"

    if caller.context == :match, do: raise(ArgumentError, "cannot invoke update style macro inside match")

    Enum.reduce(changes, record, fn {key, value}, record ->
      position = :elixir_record.index(tag, fields, key) + 1
      quote(do: :erlang.setelement(unquote(position), unquote(record), unquote(value)))
    end)
  end

  def __keyword__(tag, keys, record) do
    cond do
      not is_record(record, tag) ->
        raise ArgumentError,
              "expected argument to be a literal atom, literal keyword or a #{inspect(tag)} record, got runtime: " <>
                inspect(record)

      tuple_size(record) != length(keys) + 1 ->
        raise ArgumentError,
              "expected argument to be a #{inspect(tag)} record with #{length(keys)} fields, got: #{inspect(record)}"

      true ->
        Enum.zip(keys, tl(Tuple.to_list(record)))
    end
  end
end

defmodule :elixir_record do
  def definition(kind, name, tag, fields) do
    [record_name, record_tag, record_fields] = for key <- [:name, :tag, :fields], do: Macro.var(key, Record)
    hole = &{:unquote, [], [&1]}
    [record, argument] = [Macro.var(:record, Record), Macro.var(:argument, Record)]

    macro = fn parameters, arguments ->
      all = [hole.(record_tag), hole.(record_fields)] ++ arguments ++ [{:__CALLER__, [], nil}]

      {kind, [],
       [{hole.(record_name), [], parameters}, [do: quote(do: Record.__access__(unquote_splicing(all)))]]}
    end

    quote do
      unquote(record_name) = unquote(name)
      unquote(record_tag) = unquote(tag) || unquote(record_name)
      unquote(record_fields) = Macro.escape(Record.__fields__(:defrecord, unquote(fields)))
      unquote(macro.([], [[]]))
      unquote(macro.([argument], [argument]))
      unquote(macro.([record, argument], [record, argument]))
    end
  end

  def index(tag, fields, key) do
    index = Enum.find_index(fields, &(elem(&1, 0) == key))
    index || raise(ArgumentError, "record #{inspect(tag)} does not have the key: #{inspect(key)}")
    index + 1
  end

  def create(tag, fields, given, caller) do
    for {key, _} <- given, key != :_, do: index(tag, fields, key)

    values =
      for {key, default} <- fields do
        default = if caller.context == :match, do: {:_, [], nil}, else: default
        Keyword.get(given, key, Keyword.get(given, :_, default))
      end

    {:{}, [], [tag | values]}
  end
end
