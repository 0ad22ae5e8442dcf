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

        Kernel.def impl_for!(term),
          do: impl_for(term) || raise(Protocol.UndefinedError, protocol: __MODULE__, value: term)

        Kernel.def __protocol__(:module), do: __MODULE__
        Kernel.def __protocol__(:functions), do: :lists.sort(@__functions__)
        Kernel.def __protocol__(:consolidated?), do: false
        Kernel.def __protocol__(:impls), do: :not_consolidated
      end
    end
  end

  defmacro def({name, _, [_ | _] = args}) do
    [first | _] = variables = variables(length(args))

    quote do
      @__functions__ {unquote(name), unquote(length(args))}
      Kernel.def unquote(name)(unquote_splicing(variables)),
        do: impl_for!(unquote(first)).unquote(name)(unquote_splicing(variables))
    end
  end

  defp variables(0), do: []
  defp variables(count), do: [{:arg, [counter: count], :protocol} | variables(count - 1)]

  def __impl__(protocol, options, env) do
    body = :elixir.option(options, :do, nil)

    case :elixir.option(options, :for, env.module) do
      nil -> raise ArgumentError, "defimpl/3 expects a :for option when declared outside a module"
      types when is_list(types) -> {:__block__, [], for(type <- types, do: implementation(protocol, type, body, env))}
      type -> implementation(protocol, type, body, env)
    end
  end

  defp implementation(protocol, type, body, env) do
    {protocol, type} = {Macro.expand(protocol, env), Macro.expand(type, env)}
    name = if is_atom(type), do: {:__aliases__, [], [Elixir, protocol, type]}, else: quote(do: Module.concat(unquote(protocol), unquote(type)))

    quote do
      defmodule unquote(name) do
        @protocol unquote(protocol)
        @for unquote(type)
        def __impl__(:for), do: @for
        def __impl__(:protocol), do: @protocol
        unquote(body)
      end
    end
  end
end
