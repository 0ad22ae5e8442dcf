# This module's body may use only the compiler's own macros, since the others are defined here.
defmodule Kernel do
  ## Errors

  defmacro raise(message), do: quote(do: :erlang.error(:elixir.exception(unquote(message))))

  defmacro raise(module, attributes),
    do: quote(do: :erlang.error(unquote(module).exception(unquote(attributes))))

  defmacro reraise(message, stacktrace),
    do: quote(do: :erlang.raise(:error, :elixir.exception(unquote(message)), unquote(stacktrace)))

  defmacro reraise(module, attributes, stacktrace) do
    quote do: :erlang.raise(:error, unquote(module).exception(unquote(attributes)), unquote(stacktrace))
  end

  ## Expressions

  defmacro match?(pattern, value) do
    quote do
      case unquote(value) do
        unquote(pattern) -> true
        _ -> false
      end
    end
  end

  defmacro to_string(term), do: quote(do: String.Chars.to_string(unquote(term)))
  defmacro to_charlist(term), do: quote(do: List.Chars.to_charlist(unquote(term)))
  defmacro then(value, fun), do: quote(do: unquote(fun).(unquote(value)))

  defmacro tap(value, fun) do
    quote do
      value = unquote(value)
      unquote(fun).(value)
      value
    end
  end

  defmacro destructure(left, right) when is_list(left),
    do: quote(do: unquote(left) = :elixir.pad(unquote(right), unquote(length(left))))

  defmacro alias!({:__aliases__, _, segments}), do: {:__aliases__, [], segments}
  defmacro alias!(atom) when is_atom(atom), do: atom

  def inspect(term, options \\ []) when is_list(options), do: Inspect.Printer.to_string(term, options)

  def macro_exported?(module, name, arity), do: :elixir.definition_kind(module, name, arity) == :defmacro

  ## Structs

  def struct(struct, fields \\ [])
  def struct(module, fields) when is_atom(module), do: struct(module.__struct__(), fields)

  def struct(%_{} = struct, fields) do
    Enum.reduce(fields, struct, fn
      {key, value}, acc when key != :__struct__ and is_map_key(acc, key) -> %{acc | key => value}
      {_, _}, acc -> acc
    end)
  end

  def struct!(struct, fields \\ [])
  def struct!(module, fields) when is_atom(module), do: module.__struct__(fields)
  def struct!(%_{} = struct, fields), do: :elixir.build_struct(struct, [], fields)

  defmacro defstruct(fields) do
    quote do
      struct = :elixir.put_struct(__MODULE__, unquote(fields))
      :elixir.derive_all(Module.get_attribute(__MODULE__, :derive), __MODULE__, __ENV__)
      struct
    end
  end

  defmacro defexception(fields) do
    quote do
      @behaviour Exception
      struct = defstruct([__exception__: true] ++ unquote(fields))

      if is_map_key(struct, :message) do
        def message(exception), do: exception.message
        def exception(message) when is_binary(message), do: exception(message: message)
        defoverridable message: 1
      end

      def exception(fields) when is_list(fields), do: Kernel.struct(__struct__(), fields)
      defoverridable exception: 1
    end
  end

  ## Definitions

  defmacro defoverridable(functions), do: quote(do: Module.make_overridable(__MODULE__, unquote(functions)))

  defmacro use(module, options \\ []) do
    quote do
      require unquote(module)
      unquote(module).__using__(unquote(options))
    end
  end

  defmacro defdelegate({name, _, args} = head, options) do
    args = if is_list(args), do: :elixir.without_defaults(args), else: []
    target = :elixir.option(options, :to, nil) || raise(ArgumentError, "expected to: to be given as argument")
    as = :elixir.option(options, :as, name)
    quote do: def(unquote(head), do: unquote(target).unquote(as)(unquote_splicing(args)))
  end

  defmacro defguard(guard), do: :elixir.guard_macro(:defmacro, guard)
  defmacro defguardp(guard), do: :elixir.guard_macro(:defmacrop, guard)

  defmacro defprotocol(name, do: body), do: Protocol.__protocol__(name, body)
  defmacro defimpl(name, options, block \\ []), do: Protocol.__impl__(name, options ++ block, __CALLER__)

  ## Sigils

  defmacro sigil_s(text, []), do: :elixir.unescaped(text)
  defmacro sigil_S({:<<>>, _, [text]}, []), do: text
end
