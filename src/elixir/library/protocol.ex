defmodule Protocol do
  def __protocol__(name, body) do
    quote do
      defmodule unquote(name) do
        import Kernel, except: [def: 1]
        import Protocol, only: [def: 1]
        @fallback_to_any false
        Module.register_attribute(__MODULE__, :__functions__, accumulate: true)
        unquote(body)

        Kernel.def impl_for(term) do
          :elixir.implementation(__MODULE__, term) ||
            if(@fallback_to_any, do: :elixir.implementation(__MODULE__, %{__struct__: Any}))
        end

        Kernel.def(impl_for!(term),
          do: impl_for(term) || raise(Protocol.UndefinedError, protocol: __MODULE__, value: term)
        )

        Kernel.def(__protocol__(:module), do: __MODULE__)
        Kernel.def(__protocol__(:functions), do: :lists.sort(@__functions__))
        Kernel.def(__protocol__(:consolidated?), do: Protocol.consolidated?(__MODULE__))
        Kernel.def(__protocol__(:impls), do: Protocol.__impls__(__MODULE__))
      end
    end
  end

  def assert_protocol!(module) do
    cond do
      not :elixir.compiled?(module) -> raise ArgumentError, "#{inspect(module)} is not available"
      function_exported?(module, :__protocol__, 1) -> :ok
      true -> raise ArgumentError, "#{inspect(module)} is not a protocol"
    end
  end

  def consolidated?(protocol), do: __impls__(protocol) != :not_consolidated

  # Mix consolidates the protocols of a project once it has compiled it.
  def __impls__(protocol) do
    project = :elixir_process.setting({Mix, :config}, [])
    modules = project != [] && project[:consolidate_protocols] != false && :elixir.implementations(protocol)

    if modules do
      types = for module <- modules, module.__impl__(:protocol) == protocol, do: module.__impl__(:for)
      {:consolidated, :lists.sort(types)}
    else
      :not_consolidated
    end
  end

  def assert_impl!(protocol, type) do
    :elixir.module?(Module.concat(protocol, type)) ||
      raise(
        ArgumentError,
        "could not load module #{inspect(Module.concat(protocol, type))} due to reason :nofile"
      )

    :ok
  end

  defmacro derive(protocol, module, options \\ []),
    do: derived(Macro.expand(protocol, __CALLER__), Macro.expand(module, __CALLER__), options)

  # What `defstruct` does with `@derive`.
  def __derive__(attributes, module, env) do
    for entry <- :lists.flatten(:lists.reverse(attributes)) do
      {protocol, options} = if is_tuple(entry), do: entry, else: {entry, []}
      :elixir.evaluate(derived(protocol, module, options), env)
    end
  end

  defp derived(protocol, module, options) do
    any = Module.concat(protocol, Any)

    cond do
      # Any use of the protocol is unsupported, so the struct can do without it.
      :elixir.of_missing_dependency?(protocol) ->
        nil

      macro_exported?(protocol, :__deriving__, 2) ->
        quote do: unquote(protocol).__deriving__(unquote(module), unquote(options))

      macro_exported?(any, :__deriving__, 3) ->
        quote do: unquote(any).__deriving__(unquote(module), unquote(module.__struct__()), unquote(options))

      true ->
        assert_impl!(protocol, Any)

        delegates =
          for {name, arity} <- protocol.__protocol__(:functions),
              do: quote(do: defdelegate(unquote(name)(unquote_splicing(variables(arity))), to: unquote(any)))

        quote do: defimpl(unquote(protocol), for: unquote(module), do: unquote({:__block__, [], delegates}))
    end
  end

  defmacro def({name, _, [_ | _] = args}) do
    [first | _] = variables = variables(length(args))

    quote do
      @__functions__ {unquote(name), unquote(length(args))}
      :elixir.put_callback(__MODULE__, unquote(name), unquote(length(args)), false)
      Kernel.def(unquote(name)(unquote_splicing(variables)),
        do: impl_for!(unquote(first)).unquote(name)(unquote_splicing(variables))
      )
    end
  end

  defp variables(0), do: []
  defp variables(count), do: [{:arg, [counter: count], :protocol} | variables(count - 1)]

  def __impl__(protocol, options, env) do
    body = :elixir.option(options, :do, nil)

    case :elixir.option(options, :for, env.module) do
      nil ->
        raise ArgumentError, "defimpl/3 expects a :for option when declared outside a module"

      types when is_list(types) ->
        {:__block__, [], for(type <- types, do: implementation(protocol, type, body, env))}

      type ->
        implementation(protocol, type, body, env)
    end
  end

  defp implementation(protocol, type, body, env) do
    {protocol, type} = {Macro.expand(protocol, env), Macro.expand(type, env)}

    name =
      if is_atom(type),
        do: {:__aliases__, [], [Elixir, protocol, type]},
        else: quote(do: Module.concat(unquote(protocol), unquote(type)))

    quote do
      defmodule unquote(name) do
        @behaviour unquote(protocol)
        @protocol unquote(protocol)
        @for unquote(type)
        def __impl__(:for), do: @for
        def __impl__(:protocol), do: @protocol
        unquote(body)
      end
    end
  end
end
