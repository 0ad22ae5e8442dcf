# The behaviour of a user's agents. The functions that it imports are native: see agent-calls.ts.
defmodule MABEAM.Agent do
  defmacro __using__(options) do
    quote do
      import MABEAM.Agent
      Module.register_attribute(__MODULE__, :__invariants__, accumulate: true, persist: true)
      @on_definition MABEAM.Agent
      def __agent__, do: unquote(options)
    end
  end

  # Gives the options of `@invariant` to the function that follows them.
  def __on_definition__(env, _kind, name, _args, _guards, _body) do
    if options = Module.delete_attribute(env.module, :invariant),
      do: Module.put_attribute(env.module, :__invariants__, {name, options})
  end
end
