defmodule Module do
  def concat(left, right), do: concat([left, right])
  def concat(parts) when is_list(parts), do: parts |> joined() |> :erlang.binary_to_atom()

  def create(module, quoted, options) when is_atom(module),
    do: :elixir_code.create(module, quoted, Code.env_for_eval(options))

  def eval_quoted(module_or_env, quoted, binding \\ [], options \\ [])
  def eval_quoted(%Macro.Env{} = env, quoted, binding, _options), do: Code.eval_quoted(quoted, binding, env)

  def eval_quoted(module, quoted, binding, options) when is_atom(module),
    do: Code.eval_quoted(quoted, binding, %{Code.env_for_eval(options) | module: module})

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

defmodule :elixir_code do
  def module_info(module), do: :elixir.unsupported("#{inspect(module)}.module_info/0")
  def module_info(module, :module), do: module
  def module_info(module, :attributes), do: module.__info__(:attributes)

  def module_info(module, :exports) do
    macros = for {name, arity} <- module.__info__(:macros), do: {:"MACRO-#{name}", arity + 1}
    behaviour = if function_exported?(module, :behaviour_info, 1), do: [behaviour_info: 1], else: []

    [__info__: 1] ++
      Enum.sort(macros ++ behaviour ++ module.__info__(:functions)) ++ [module_info: 0, module_info: 1]
  end

  def module_info(_module, key), do: :elixir.unsupported("module_info(#{inspect(key)})")
end

defmodule Bitwise do
  defmacro __using__(options) do
    operators = ["~~~": 1, &&&: 2, |||: 2, "^^^": 2, <<<: 2, >>>: 2]

    cond do
      options[:only_operators] -> quote(do: import(Bitwise, only: unquote(operators)))
      options[:skip_operators] -> quote(do: import(Bitwise, except: unquote(operators)))
      true -> quote(do: import(Bitwise))
    end
  end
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

  defp local(id, env) do
    {module, name, index} = :elixir_process.closure_origin(id)

    [module: module, name: name, env: Tuple.to_list(env), type: :local] ++
      [pid: :undefined, new_index: index, new_uniq: :erlang.md5(id), index: index, uniq: :erlang.phash2(id)]
  end
end
