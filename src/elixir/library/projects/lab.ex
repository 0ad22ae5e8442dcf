# Marks the module whose `start_link/1` a lab calls on each server node.
defmodule MABEAM.Lab do
  defmacro __using__(options) do
    quote do
      def __lab__, do: unquote(options)
    end
  end
end

# The node's disk, which survives crashes. `read/1`, `write/2` and `remove/1` are native.
defmodule MABEAM.Disk do
  def get(key, default \\ nil) do
    case :elixir_lab.read(name(key)) do
      {value} -> value
      nil -> default
    end
  end

  def put(key, value), do: :elixir_lab.write(name(key), {value})
  def delete(key), do: :elixir_lab.remove(name(key))

  defp name(key) when is_atom(key), do: Atom.to_string(key)
  defp name(key) when is_binary(key), do: key

  defp name(key),
    do: raise(ArgumentError, "a key of MABEAM.Disk is an atom or a string, such as inspect(key), got: #{inspect(key)}")
end

# Runs a solution. project/solution.ts calls `find/1` at compile time, and `start/3` in a node's first process.
defmodule :elixir_lab do
  def find(modules) do
    case Enum.filter(modules, &function_exported?(&1, :__lab__, 0)) do
      [] -> nil
      [module] -> {checked(module), id_in(module.__lab__())}
      several -> raise "only one module may have use MABEAM.Lab, got: #{inspect(several)}"
    end
  end

  defp checked(module) do
    if not (function_exported?(module, :start_link, 1) or function_exported?(module, :__agent__, 0)),
      do: raise("#{inspect(module)} has use MABEAM.Lab, so it must define start_link(config)")

    module
  end

  defp id_in(id: id) when is_binary(id), do: id
  defp id_in(other), do: raise("write use MABEAM.Lab, id: \"the-lab\"; got the options #{inspect(other)}")

  def start(main, module, config) do
    {:ok, _rex} = :elixir_node.start_link()
    GenServer.start_link(:application_controller, {}, name: :application_controller)
    main.()
    module.start_link(config)
  end
end
