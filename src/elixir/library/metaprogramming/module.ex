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
    items =
      if info(fun, :type) == {:type, :local}, do: [:arity, :type], else: [:module, :name, :arity, :env, :type]

    Enum.map(items, &info(fun, &1))
  end

  def info(fun, item) when is_function(fun) do
    case {item, :elixir.fun_parts(fun)} do
      {:arity, {_, arity, _}} -> {:arity, arity}
      {:type, {id, _, _}} -> {:type, if(id == :&, do: :external, else: :local)}
      {:module, {:&, _, {module, _}}} -> {:module, module}
      {:name, {:&, _, {_, name}}} -> {:name, name}
      {:env, {:&, _, _}} -> {:env, []}
      _ -> raise ArgumentError, "the item #{inspect(item)} of this function is not supported in the simulator"
    end
  end
end
