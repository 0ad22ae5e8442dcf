# `:observer.start/0` only says where the processes are drawn, and `h`, `b` and `t` link to the documentation.
# @difference Console

# What a console says where iex would open a window or print documentation.
defmodule :elixir_advice do
  @packages [ExUnit: "ex_unit", EEx: "eex", IEx: "iex", Logger: "logger", Mix: "mix"]
  @special_forms ~w(alias case cond fn for import quote receive require try unquote with)a

  # `modules` are those that may have the function `name`, which is nil for a module itself.
  def describe([_ | _], name) when name in @special_forms, do: link(Kernel.SpecialForms, "")

  def describe(modules, name) do
    candidates = List.wrap(modules)
    found = for module <- candidates, {^name, arity} <- exported(module), do: {module, arity}

    case Enum.max_by(found, &elem(&1, 1), fn -> {List.last(candidates), nil} end) do
      {module, arity} ->
        if standard?(module),
          do: link(module, if(arity, do: "##{name}/#{arity}", else: "")),
          else: IEx.Helpers.__list__(modules, name)
    end
  end

  # `section` is that of a module's callbacks or types.
  def describe_section(module, section) do
    if standard?(module),
      do: link(module, "#" <> section),
      else: say("The simulator has no documentation texts.")
  end

  defp exported(module) do
    cond do
      not Code.ensure_loaded?(module) -> []
      function_exported?(module, :__info__, 1) -> module.__info__(:functions) ++ module.__info__(:macros)
      true -> []
    end
  end

  defp link(module, anchor), do: say("The documentation is at #{page(Atom.to_string(module))}.html#{anchor}")

  defp page("Elixir." <> name) do
    package = Keyword.get(@packages, String.to_atom(hd(String.split(name, "."))), "elixir")
    "https://hexdocs.pm/#{package}/#{name}"
  end

  defp page(name), do: "https://www.erlang.org/doc/man/#{name}"

  defp say(text) do
    IO.puts(text)
    IEx.dont_display_result()
  end
end

defmodule :observer do
  def start do
    IO.puts(
      :stderr,
      "The simulator has no Observer window. The page Supervisors draws the processes: select one, and press Inspect."
    )
  end

  def stop, do: :ok
end
