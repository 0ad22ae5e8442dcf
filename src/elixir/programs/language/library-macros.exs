# What libraries do at compile time.
defmodule Service do
  defmacro __using__(options) do
    quote bind_quoted: [options: options] do
      use GenServer, options
      def init(state), do: {:ok, state}
    end
  end

  defmacro constant(name, value) do
    quote bind_quoted: binding() do
      def unquote(name)(), do: unquote(value * 2)
    end
  end

  defmacro defwrapped(head, do: body) do
    [head, body] = for part <- [head, body], do: Macro.escape(part, unquote: true)

    quote bind_quoted: [head: head, body: body] do
      def unquote(head), do: {:wrapped, unquote(body)}
    end
  end

  defmacro text(string) do
    Module.put_attribute(__CALLER__.module, :texts, string)
    string
  end

  defmacro __before_compile__(env), do: quote(do: def(texts, do: unquote(Module.get_attribute(env.module, :texts))))
  defmacro scope, do: Macro.escape({Macro.Env.vars(__CALLER__), Macro.Env.lookup_import(__CALLER__, {:if, 2})})
  defmacro literals(ast), do: Macro.escape(Macro.expand_literals(ast, __CALLER__))
end

defmodule Mailer do
  use Service, restart: :transient
  use Bitwise
  require Service
  Module.register_attribute(__MODULE__, :texts, accumulate: true)
  @before_compile Service
  @on_load :check
  @cores System.schedulers_online()

  Service.constant(:small, 3)

  for {name, extra} <- [first: [1, 2]] do
    Service.defwrapped(unquote(name)(x), do: [0, unquote_splicing(extra), List.unquote(name)(x)])
    defdelegate unquote(:"#{name}_of")(list), to: List, as: name
  end

  def check, do: :ok
  def greet, do: later(Service.text("hello"))
  def part, do: Service.text("bye")
  defp later(text), do: text
  def facts(a), do: {@cores > 0, a &&& 6, Service.scope(), Service.literals([__MODULE__, {List, 1}])}

  @doc "Text."
  @doc since: "1.0.0"
  IO.inspect({@doc, Module.get_attribute(__MODULE__, :doc)})
  def documented, do: 1
  IO.inspect(Module.get_attribute(__MODULE__, :doc))
  IO.inspect(Module.get_last_attribute(__MODULE__, :texts))

  def dropped, do: 1
  IO.inspect(Module.delete_definition(__MODULE__, {:dropped, 0}))
  Code.eval_quoted(quote(do: def(evaluated, do: :yes)), [], __ENV__)
  {sum, _} = Code.eval_string("1 + 2")
  def sum, do: unquote(sum)
  Module.create(Mailer.Made, quote(do: defstruct([:a])), __ENV__)
end

defmodule Worker do
  options = [restart: :temporary]
  use Agent, options
  def made, do: %Mailer.Made{a: 1}
end

IO.inspect({Mailer.child_spec([]).restart, Worker.child_spec([]).restart, Mailer.small(), Worker.made()})
IO.inspect({Mailer.first([9]), Mailer.first_of([8]), Mailer.greet(), Mailer.texts()})
IO.inspect({Mailer.facts(3), Mailer.evaluated(), Mailer.sum(), function_exported?(Mailer, :dropped, 0)})

defmodule Shape do
  @callback area(term) :: number
  @macrocallback draw(term) :: Macro.t()
  for name <- [:width], do: @callback(unquote(name)(term, term) :: number)
  if false, do: @callback(never() :: term)
  @optional_callbacks draw: 1
  defmacro m(x), do: x
  def f, do: 1
end

defprotocol Sized do
  def size(term)
end

IO.inspect({Enum.sort(Shape.behaviour_info(:callbacks)), Shape.behaviour_info(:optional_callbacks)})
IO.inspect({Shape.module_info(:module), Enum.sort(Shape.module_info(:exports)), Shape.__info__(:functions)})
IO.inspect({Sized.behaviour_info(:callbacks), Mailer.module_info(:attributes)[:behaviour]})

prices = %{[size: 1] => %{[a: 1, b: [2]] => 4}}
IO.inspect({prices[size: 1][a: 1, b: [2]], "x[a: 1]", ~w[a: b]})
IO.inspect(Macro.path(quote(do: {1, [2, 3]}), &(&1 == 3)))
IO.inspect({Macro.validate({1, 2, 3}), Macro.validate(quote(do: f(1))), Macro.special_form?(:case, 2)})

defmodule Build do
  @enforce_keys [:at]
  defstruct [:at, :id]
  Process.put(:count, 1)
  @facts {Process.get(:count), DateTime.utc_now().year >= 2020, :rand.uniform(1), node()}
  @distinct System.unique_integer() != System.unique_integer()
  @errors [KeyError, ArgumentError]

  def facts do
    raise ArgumentError
  rescue
    error in @errors -> {@facts, @distinct, error.__struct__}
  end
end

IO.inspect({Build.facts(), Build.__info__(:struct)})
