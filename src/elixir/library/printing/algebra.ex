defmodule Inspect.Opts do
  defstruct base: :decimal,
            binaries: :infer,
            char_lists: :infer,
            charlists: :infer,
            custom_options: [],
            inspect_fun: &Inspect.inspect/2,
            limit: 100,
            pretty: false,
            printable_limit: 4096,
            safe: true,
            structs: true,
            syntax_colors: [],
            width: 80

  def new([]), do: %Inspect.Opts{}

  def new(options) do
    case struct(Inspect.Opts, options) do
      %{syntax_colors: []} = opts -> opts
      _ -> :elixir.unsupported("the option :syntax_colors")
    end
  end

  def default_inspect_fun, do: &Inspect.inspect/2
end

# `Inspect.Algebra` has no colours or optimistic groups.
# @difference Values and printing

defmodule Inspect.Algebra do
  def empty, do: :doc_nil
  def line, do: :doc_line
  def string(text) when is_binary(text), do: {:doc_string, text, String.length(text)}
  def concat(left, right), do: {:doc_cons, left, right}
  def concat(docs) when is_list(docs), do: fold(docs, &concat/2)
  def nest(doc, level, mode \\ :always), do: {:doc_nest, doc, level, mode}
  def break(text \\ " ") when is_binary(text), do: {:doc_break, text, :strict}
  def flex_break(text \\ " ") when is_binary(text), do: {:doc_break, text, :flex}
  def glue(left, text \\ " ", right), do: concat(left, concat(break(text), right))
  def flex_glue(left, text \\ " ", right), do: concat(left, concat(flex_break(text), right))
  def space(left, right), do: concat(left, concat(" ", right))
  def line(left, right), do: concat(left, concat(line(), right))
  def group(doc), do: {:doc_group, doc}
  def force_unfit(doc), do: {:doc_force, doc}
  def color_doc(doc, _kind, %Inspect.Opts{}), do: doc
  def color(doc, _kind, %Inspect.Opts{}), do: doc
  def format(doc, width), do: [:elixir.lay_out(doc, width)]

  def fold([], _fun), do: empty()
  def fold([doc], _fun), do: doc
  def fold([doc | rest], fun), do: fun.(doc, fold(rest, fun))
  def fold_doc(docs, fun), do: fold(docs, fun)

  def to_doc(term, opts), do: elem(to_doc_with_opts(term, opts), 0)

  def to_doc_with_opts(%_{} = struct, %Inspect.Opts{structs: false} = opts),
    do: Inspect.Map.inspect(struct, opts)

  def to_doc_with_opts(%module{} = struct, %Inspect.Opts{} = opts) do
    if complete?(module, struct),
      do: with_opts(opts.inspect_fun.(struct, opts), opts),
      else: Inspect.Map.inspect(struct, opts)
  rescue
    error in Inspect.Error -> reraise error, __STACKTRACE__
    error -> {failure(error, __STACKTRACE__, struct, opts), opts}
  end

  def to_doc_with_opts(term, %Inspect.Opts{} = opts), do: with_opts(opts.inspect_fun.(term, opts), opts)

  defp complete?(module, struct),
    do: function_exported?(module, :__struct__, 0) and :maps.keys(module.__struct__()) == :maps.keys(struct)

  defp failure(cause, stacktrace, struct, opts) do
    plain = Inspect.Map.inspect(struct, %{opts | structs: false}) |> with_opts(opts) |> elem(0)
    shown = :elixir.lay_out(group(plain), :infinity)
    error = Inspect.Error.exception(exception: cause, stacktrace: stacktrace, inspected_struct: shown)
    opts.safe || reraise(error, stacktrace)
    opts.inspect_fun.(error, opts)
  end

  defp with_opts({doc, %Inspect.Opts{} = opts}, _given), do: {doc, opts}
  defp with_opts(doc, given), do: {doc, given}

  def container_doc(left, items, right, opts, fun, options \\ []),
    do: elem(container_doc_with_opts(left, items, right, opts, fun, options), 0)

  def container_doc_with_opts(left, items, right, opts, fun, options \\ [])
  def container_doc_with_opts(left, [], right, opts, _fun, _options), do: {concat(left, right), opts}

  def container_doc_with_opts(left, items, right, opts, fun, options) do
    {reversed, opts} = item_docs(items, opts, fun, [])
    break = :elixir.option(options, :break, :maybe)
    fills? = break == :flex or (break == :maybe and all_simple?(reversed))

    body =
      join(
        reversed,
        :elixir.option(options, :separator, ","),
        if(fills?, do: flex_break(), else: break()),
        empty()
      )

    doc =
      if fills?,
        do: concat(concat(left, nest(body, 1)), right),
        else: glue(nest(glue(left, "", body), 2), "", right)

    {group(doc), opts}
  end

  # The limit counts the items of all containers in a term together.
  defp item_docs([], opts, _fun, docs), do: {docs, opts}
  defp item_docs(_items, %{limit: limit} = opts, _fun, docs) when limit <= 0, do: {["..." | docs], opts}

  defp item_docs([item | rest], opts, fun, docs) do
    {doc, opts} = item_doc(item, opts, fun)

    if is_list(rest) do
      item_docs(rest, opts, fun, [doc | docs])
    else
      {tail, _} = item_doc(rest, opts, fun)

      {[
         join(
           [tail, doc],
           " |",
           if(all_simple?([tail, doc | docs]), do: flex_break(), else: break()),
           empty()
         )
         | docs
       ], opts}
    end
  end

  defp item_doc(item, %{limit: :infinity} = opts, fun), do: with_opts(fun.(item, opts), opts)

  defp item_doc(item, opts, fun),
    do: with(opts = %{opts | limit: opts.limit - 1}, do: with_opts(fun.(item, opts), opts))

  defp join([], _separator, _break, joined), do: joined
  defp join([:doc_nil | rest], separator, break, joined), do: join(rest, separator, break, joined)
  defp join([doc | rest], separator, break, :doc_nil), do: join(rest, separator, break, doc)

  defp join([doc | rest], separator, break, joined),
    do: join(rest, separator, break, concat(concat(doc, separator), concat(break, joined)))

  defp all_simple?([doc | rest]), do: simple?(doc) and all_simple?(rest)
  defp all_simple?([]), do: true

  defp simple?({:doc_cons, left, right}), do: simple?(left) and simple?(right)
  defp simple?({:doc_break, _, :flex}), do: true
  defp simple?(doc), do: is_binary(doc) or doc == :doc_nil or match?({:doc_string, _, _}, doc)

  defguard is_doc(doc)
           when is_binary(doc) or doc in [:doc_nil, :doc_line] or
                  (is_tuple(doc) and
                     elem(doc, 0) in [:doc_string, :doc_cons, :doc_nest, :doc_break, :doc_group, :doc_force])

  def group(doc, :normal), do: group(doc)
  def group(_doc, mode), do: :elixir.unsupported("the group mode #{inspect(mode)}")
end
