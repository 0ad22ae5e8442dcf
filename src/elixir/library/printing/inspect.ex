defprotocol Inspect do
  @fallback_to_any true
  def inspect(term, opts)

  defmacro __deriving__(module, options) do
    fields = for %{field: field} <- Macro.struct_info!(module, __CALLER__), do: field
    shown = (fields -- (fields -- Keyword.get(options, :only, fields))) -- Keyword.get(options, :except, [])
    optional = with :all <- Keyword.get(options, :optional, []), do: fields

    quote do
      defimpl Inspect, for: unquote(module) do
        def inspect(struct, opts) do
          defaults = @for.__struct__()

          shown =
            for key <- unquote(shown),
                key not in unquote(optional) or Map.get(struct, key) != Map.get(defaults, key),
                do: key

          Inspect.Any.fields(struct, shown, unquote(shown == fields), opts)
        end
      end
    end
  end
end

defimpl Inspect, for: Atom do
  def inspect(atom, _opts), do: Macro.inspect_atom(:literal, atom)
end

defimpl Inspect, for: Integer do
  def inspect(integer, %{base: :decimal}), do: :erlang.integer_to_binary(integer)
  def inspect(integer, opts) when integer < 0, do: "-" <> __MODULE__.inspect(-integer, opts)
  def inspect(integer, %{base: :hex}), do: "0x" <> :erlang.integer_to_binary(integer, 16)
  def inspect(integer, %{base: :octal}), do: "0o" <> :erlang.integer_to_binary(integer, 8)
  def inspect(integer, %{base: :binary}), do: "0b" <> :erlang.integer_to_binary(integer, 2)
end

defimpl Inspect, for: Float do
  def inspect(float, _opts) when abs(float) >= 1.0 and abs(float) < 1.0e16 and trunc(float) == float,
    do: "#{trunc(float)}.0"

  # A TypeScript process may have sent NaN or an infinity.
  def inspect(float, opts) do
    case :elixir.adopted(float) do
      atom when is_atom(atom) -> Inspect.Atom.inspect(atom, opts)
      _ -> Float.to_string(float)
    end
  end
end

defimpl Inspect, for: BitString do
  def inspect(binary, %{binaries: mode, printable_limit: limit} = opts) when is_binary(binary) do
    if mode == :as_strings or (mode == :infer and opts.base == :decimal and :elixir.printable?(binary, limit)) do
      {text, more?} = :elixir.escape(binary, "\"", limit)
      "\"" <> text <> if(more?, do: "\" <> ...", else: "\"")
    else
      bytes(binary, opts)
    end
  end

  def inspect(bits, opts), do: bytes(bits, opts)

  defp bytes(bits, opts) do
    left = if opts.limit == :infinity, do: byte_size(bits), else: max(opts.limit, 0)

    body =
      bits
      |> segments(left, opts)
      |> Inspect.Algebra.fold(&Inspect.Algebra.flex_glue(Inspect.Algebra.concat(&1, ","), &2))

    doc = Inspect.Algebra.group(Inspect.Algebra.concat(["<<", Inspect.Algebra.nest(body, 2), ">>"]))
    {doc, if(opts.limit == :infinity, do: opts, else: %{opts | limit: max(left - byte_size(bits), 0)})}
  end

  defp segments(<<>>, _left, _opts), do: []
  defp segments(_bits, 0, _opts), do: ["..."]

  defp segments(<<byte, rest::bits>>, left, opts),
    do: [Inspect.Integer.inspect(byte, opts) | segments(rest, left - 1, opts)]

  defp segments(bits, _left, opts) do
    size = bit_size(bits)
    <<value::size(^size)>> = bits
    [Inspect.Integer.inspect(value, opts) <> "::size(#{size})"]
  end
end

defimpl Inspect, for: List do
  import Inspect.Algebra

  def inspect([], _opts), do: "[]"

  def inspect(list, %{charlists: mode, printable_limit: limit} = opts) do
    cond do
      mode == :as_charlists or
          (mode == :infer and is_integer(hd(list)) and List.ascii_printable?(list, limit)) ->
        {text, more?} = :elixir.escape(List.to_string(list), "\"", limit)
        "~c\"" <> text <> if(more?, do: "\" ++ ...", else: "\"")

      keyword?(list) ->
        container_doc_with_opts("[", list, "]", opts, &keyword/2, break: :strict)

      true ->
        container_doc_with_opts("[", list, "]", opts, &to_doc_with_opts/2)
    end
  end

  def keyword({key, value}, opts) do
    {doc, opts} = to_doc_with_opts(value, opts)
    {space(Macro.inspect_atom(:key, key), doc), opts}
  end

  def keyword?([{key, _} | rest]) when is_atom(key),
    do: not match?("Elixir." <> _, :erlang.atom_to_binary(key)) and keyword?(rest)

  def keyword?(other), do: other == []
end

defimpl Inspect, for: Tuple do
  def inspect(tuple, opts) do
    items = :erlang.tuple_to_list(tuple)

    Inspect.Algebra.container_doc_with_opts("{", items, "}", opts, &Inspect.Algebra.to_doc_with_opts/2,
      break: :flex
    )
  end
end

defimpl Inspect, for: Map do
  import Inspect.Algebra

  # Protocols take the typed array of a TypeScript process for a map.
  def inspect(array, opts) when not is_map(array), do: Inspect.List.inspect(:elixir.adopted(array), opts)

  def inspect(map, opts) do
    pairs = :maps.to_list(map)
    fun = if Inspect.List.keyword?(pairs), do: &Inspect.List.keyword/2, else: &association/2
    container_doc_with_opts("%{", pairs, "}", opts, fun, break: :strict)
  end

  defp association({key, value}, opts) do
    {key, opts} = to_doc_with_opts(key, opts)
    {value, opts} = to_doc_with_opts(value, opts)
    {concat(concat(key, " => "), value), opts}
  end
end

defimpl Inspect, for: Any do
  def inspect(%module{} = struct, opts) do
    info = function_exported?(module, :__struct__, 0) && module.__info__(:struct)

    if info && :maps.keys(module.__struct__()) == :maps.keys(struct),
      do: fields(struct, for(%{field: field} <- info, field != :__exception__, do: field), true, opts),
      else: Inspect.Map.inspect(struct, opts)
  end

  def fields(%module{} = struct, keys, complete?, opts) do
    name = Macro.inspect_atom(:literal, module)
    pairs = for key <- keys, do: {key, :erlang.map_get(key, struct)}

    {left, items, right} =
      if complete?, do: {"%#{name}{", pairs, "}"}, else: {"##{name}<", pairs ++ [:...], ">"}

    item = fn
      :..., _ -> "..."
      pair, opts -> Inspect.List.keyword(pair, opts)
    end

    Inspect.Algebra.container_doc_with_opts(left, items, right, opts, item, break: :strict)
  end
end

defimpl Inspect, for: Function do
  def inspect(fun, _opts) do
    case :elixir.fun_parts(fun) do
      {:&, arity, {module, name}} -> "&" <> Exception.format_mfa(module, name, arity)
      {id, arity, _} -> "#Function<0.#{:elixir.hash(id)}/#{arity}>"
    end
  end
end

defimpl Inspect, for: [PID, Reference] do
  def inspect(term, _opts), do: :elixir.write_identifier(term)
end

defimpl Inspect, for: Range do
  def inspect(%{first: first, last: last, step: step}, opts) do
    bounds = Inspect.Integer.inspect(first, opts) <> ".." <> Inspect.Integer.inspect(last, opts)
    if step == 1 and last >= first, do: bounds, else: bounds <> "//" <> Inspect.Integer.inspect(step, opts)
  end
end

defimpl Inspect, for: MapSet do
  def inspect(set, opts) do
    {doc, %{limit: limit}} =
      Inspect.Algebra.to_doc_with_opts(MapSet.to_list(set), %{opts | charlists: :as_lists})

    {Inspect.Algebra.concat(["MapSet.new(", doc, ")"]), %{opts | limit: limit}}
  end
end

defimpl Inspect, for: Stream do
  def inspect(%{enum: source, funs: funs}, opts),
    do: Inspect.Algebra.concat(["#Stream<", Inspect.Algebra.to_doc([enum: source, funs: funs], opts), ">"])
end

defmodule Inspect.Error do
  defexception [:exception_module, :exception_message, :stacktrace, :inspected_struct]

  def exception(arguments) when is_list(arguments) do
    %module{} = cause = Keyword.fetch!(arguments, :exception)

    %Inspect.Error{
      exception_module: module,
      exception_message: String.trim_trailing(Exception.message(cause), "\n"),
      stacktrace: Keyword.fetch!(arguments, :stacktrace),
      inspected_struct: Keyword.fetch!(arguments, :inspected_struct)
    }
  end

  def message(error) do
    quoted = indented("\"\"\"\n#{error.exception_message}\n\"\"\"", "    ")

    "got #{inspect(error.exception_module)} with message:\n\n#{quoted}\n\n" <>
      "while inspecting:\n\n#{indented(error.inspected_struct, "    ")}\n"
  end

  def __text__(error) do
    body = message(error) <> "\nStacktrace:\n\n"
    "#Inspect.Error<\n" <> indented(body, "  ") <> Exception.format_stacktrace(error.stacktrace) <> "\n>"
  end

  defp indented(text, spaces), do: String.replace(text, ~r/^(?=.)/m, spaces)
end

defimpl Inspect, for: Inspect.Error do
  def inspect(error, _opts), do: Inspect.Error.__text__(error)
end
