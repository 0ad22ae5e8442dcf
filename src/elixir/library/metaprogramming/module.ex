defmodule Module do
  def concat(left, right), do: concat([left, right])
  def concat(parts) when is_list(parts), do: parts |> joined() |> :erlang.binary_to_atom()

  def safe_concat(left, right), do: safe_concat([left, right])
  def safe_concat(parts) when is_list(parts), do: parts |> joined() |> String.to_existing_atom()

  def split(module) when is_atom(module), do: split(Atom.to_string(module), module)
  def split(name) when is_binary(name), do: split(name, name)

  defp split("Elixir." <> name, _given), do: String.split(name, ".")
  defp split(_name, given), do: raise(ArgumentError, "expected an Elixir module, got: #{inspect(given)}")

  defp joined(parts), do: parts |> Enum.reject(&is_nil/1) |> Enum.reduce("Elixir", &append/2)

  defp append(part, name) do
    case to_string(part) do
      "Elixir" when name == "Elixir" -> name
      "Elixir." <> rest -> name <> "." <> rest
      "." <> rest -> name <> "." <> rest
      rest -> name <> "." <> rest
    end
  end
end

# Every module of a program is loaded before it starts.
defmodule Code do
  def loaded?(module) when is_atom(module), do: :elixir.module?(module)
  def ensure_loaded?(module), do: loaded?(module)
  def ensure_loaded(module), do: if(loaded?(module), do: {:module, module}, else: {:error, :nofile})
  def ensure_loaded!(module), do: if(loaded?(module), do: module, else: missing(module))
  def ensure_compiled(module), do: ensure_loaded(module)
  def ensure_compiled!(module), do: ensure_loaded!(module)

  defp missing(module),
    do: raise(ArgumentError, "could not load module #{inspect(module)} due to reason :nofile")
end

defmodule Function do
  def identity(value), do: value
  def capture(module, name, arity), do: :erlang.make_fun(module, name, arity)

  def info(fun) when is_function(fun) do
    own =
      if info(fun, :type) == {:type, :local},
        do: [:pid, :module, :new_index, :new_uniq, :index, :uniq],
        else: [:module]

    Enum.map(own ++ [:name, :arity, :env, :type], &info(fun, &1))
  end

  def info(fun, item) when is_function(fun) do
    {id, arity, env} = :elixir.fun_parts(fun)
    facts = if id == :&, do: external(env), else: local(Atom.to_string(id), env)
    List.keyfind([{:arity, arity} | facts], item, 0) || :erlang.error(:badarg)
  end

  defp external({module, name}) do
    [module: module, name: name, env: [], type: :external] ++
      for(item <- [:pid, :new_index, :new_uniq, :index, :uniq], do: {item, :undefined})
  end

  # The id of a closure ends in `MODULE NAME/ARITY#INDEX`, unless it was made outside a function.
  defp local(id, env) do
    [module, name] = Regex.run(~r/([^: ]+) (\S+\/\d+)[ \d]*#/, id, capture: [1, 2]) || ["erl_eval", "expr/6"]

    index =
      id
      |> String.split("#")
      |> List.last()
      |> Integer.parse()
      |> then(&if(&1 == :error, do: 0, else: elem(&1, 0)))

    [module: String.to_atom(module), name: :"-#{name}-fun-#{index}-", env: Tuple.to_list(env), type: :local] ++
      [pid: :undefined, new_index: index, new_uniq: :erlang.md5(id), index: index, uniq: :erlang.phash2(id)]
  end
end
