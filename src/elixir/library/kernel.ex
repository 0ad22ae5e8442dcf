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

  defmacro dbg(code \\ quote(do: binding()), options \\ []),
    do: :elixir_debug.expand(code, options, __CALLER__)

  defmacro destructure(left, right) when is_list(left),
    do: quote(do: unquote(left) = :elixir.pad(unquote(right), unquote(length(left))))

  defmacro alias!({:__aliases__, _, segments}), do: {:__aliases__, [], segments}
  defmacro alias!(atom) when is_atom(atom), do: atom

  def inspect(term, options \\ []) when is_list(options) do
    opts = Inspect.Opts.new(options)

    term
    |> Inspect.Algebra.to_doc(opts)
    |> Inspect.Algebra.group()
    |> :elixir.lay_out(if opts.pretty, do: opts.width, else: :infinity)
  end

  def macro_exported?(module, name, arity), do: :elixir.definition_kind(module, name, arity) == :defmacro

  def base ** exponent when is_integer(base) and is_integer(exponent) and exponent >= 0,
    do: Integer.pow(base, exponent)

  def base ** exponent when is_number(base) and is_number(exponent), do: :math.pow(base, exponent)

  def text =~ part when is_binary(text) and is_binary(part), do: String.contains?(text, part)
  def text =~ regex when is_binary(text), do: Regex.match?(regex, text)

  def binary_slice(binary, start, size)
      when is_binary(binary) and is_integer(start) and is_integer(size) and size >= 0 do
    start = if start < 0, do: max(byte_size(binary) + start, 0), else: min(start, byte_size(binary))
    binary_part(binary, start, min(size, byte_size(binary) - start))
  end

  def binary_slice(binary, %{first: _, last: _, step: step} = range) when is_binary(binary) and step > 0,
    do: binary |> :binary.bin_to_list() |> Enum.slice(range) |> :erlang.iolist_to_binary()

  def binary_slice(binary, range) when is_binary(binary),
    do:
      raise(
        ArgumentError,
        "binary_slice/2 does not accept ranges with negative steps, got: #{inspect(range)}"
      )

  def to_timeout(timeout) when timeout == :infinity or (is_integer(timeout) and timeout >= 0), do: timeout
  def to_timeout(span) when is_list(span) or is_struct(span, Duration), do: Duration.__timeout__(span)

  ## Nested data

  def get_in(data, [_ | _] = keys), do: Access.Path.get(data, keys)
  def put_in(data, [_ | _] = keys, value), do: update_in(data, keys, fn _ -> value end)

  def update_in(data, [_ | _] = keys, fun) when is_function(fun),
    do: elem(get_and_update_in(data, keys, &{nil, fun.(&1)}), 1)

  def get_and_update_in(data, [_ | _] = keys, fun) when is_function(fun, 1),
    do: Access.Path.get_and_update(data, keys, fun)

  def pop_in(nil, [key | _]), do: Access.pop(nil, key)
  def pop_in(data, [_ | _] = keys), do: Access.Path.pop(data, keys)

  defmacro get_in(path), do: with_path(:get_in, path, [])
  defmacro put_in(path, value), do: with_path(:put_in, path, [value])
  defmacro update_in(path, fun), do: with_path(:update_in, path, [fun])
  defmacro get_and_update_in(path, fun), do: with_path(:get_and_update_in, path, [fun])
  defmacro pop_in(path), do: with_path(:pop_in, path, [])

  defp with_path(name, path, args) do
    {root, keys} = Access.Path.split(path, "#{name}/#{length(args) + 1}")
    quote do: Kernel.unquote(name)(unquote(root), unquote(keys), unquote_splicing(args))
  end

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

  defmacro defdelegate(head, options), do: :elixir.delegate(head, options)

  defmacro defguard(guard), do: :elixir.guard_macro(:defmacro, guard)
  defmacro defguardp(guard), do: :elixir.guard_macro(:defmacrop, guard)

  defmacro defprotocol(name, do: body), do: Protocol.__protocol__(name, body)
  defmacro defimpl(name, options, block \\ []), do: Protocol.__impl__(name, options ++ block, __CALLER__)

  ## Sigils

  defmacro sigil_s(text, []), do: :elixir.unescaped(text)
  defmacro sigil_S({:<<>>, _, [text]}, []), do: text
  defmacro sigil_c(text, []), do: computed(String, :to_charlist, [:elixir.unescaped(text)])
  defmacro sigil_C({:<<>>, _, [text]}, []), do: String.to_charlist(text)

  defmacro sigil_w(text, modifiers) do
    case :elixir.unescaped(text) do
      text when is_binary(text) -> :elixir.words(text, modifiers)
      parts -> computed(:elixir, :words, [parts, modifiers])
    end
  end

  defmacro sigil_W({:<<>>, _, [text]}, modifiers), do: :elixir.words(text, modifiers)

  defmacro sigil_r({:<<>>, _, [text]}, flags) when is_binary(text),
    do: computed(Regex, :compile!, [text, List.to_string(flags)])

  defmacro sigil_r(text, flags), do: computed(Regex, :compile!, [text, List.to_string(flags)])
  defmacro sigil_R({:<<>>, _, [text]}, flags), do: computed(Regex, :compile!, [text, List.to_string(flags)])
  defmacro sigil_D({:<<>>, _, [text]}, []), do: computed(Date, :__sigil__, [text])
  defmacro sigil_T({:<<>>, _, [text]}, []), do: computed(Time, :__sigil__, [text])
  defmacro sigil_N({:<<>>, _, [text]}, []), do: computed(NaiveDateTime, :__sigil__, [text])
  defmacro sigil_U({:<<>>, _, [text]}, []), do: computed(DateTime, :__sigil__, [text])

  # A sigil without interpolation is a literal, so that patterns and guards can have it.
  defp computed(module, name, [text | _] = args) when is_binary(text),
    do: Macro.escape(apply(module, name, args))

  defp computed(module, name, args), do: {{:., [], [module, name]}, [], args}
end

# The compiler implements these forms. The module exists so that it can be named.
defmodule Kernel.SpecialForms do
end
