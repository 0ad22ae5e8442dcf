defmodule StateMachine do
  defmacro __using__(options) do
    quote do
      import StateMachine
      Module.register_attribute(__MODULE__, :transitions, accumulate: true)
      @before_compile StateMachine
      def initial, do: unquote(options[:initial])
    end
  end

  defmacro on(event, from: from, to: to) do
    quote bind_quoted: [event: event, from: from, to: to] do
      for state <- List.wrap(from), do: @transitions({event, state, to})
    end
  end

  defmacro __before_compile__(env) do
    transitions = env.module |> Module.get_attribute(:transitions) |> Enum.reverse()
    clauses = for {event, from, to} <- transitions, do: quote(do: def(fire(unquote(from), unquote(event)), do: {:ok, unquote(to)}))

    quote do
      unquote_splicing(clauses)
      def fire(state, event), do: {:error, "cannot #{event} when #{state}"}
      def transitions, do: unquote(Macro.escape(transitions))
    end
  end
end

defmodule Door do
  use StateMachine, initial: :closed
  on :open, from: :closed, to: :opened
  on :close, from: :opened, to: :closed
  on :kick, from: [:closed, :opened], to: :broken
end

IO.inspect(Door.transitions())

Enum.reduce([:open, :open, :close, :kick, :close], Door.initial(), fn event, state ->
  case IO.inspect(Door.fire(state, event)) do
    {:ok, next} -> next
    {:error, _} -> state
  end
end)
