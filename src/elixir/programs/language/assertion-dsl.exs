defmodule Checks do
  defmacro __using__(_options) do
    quote do
      import unquote(__MODULE__)
      @names []
      @before_compile unquote(__MODULE__)
    end
  end

  defmacro __before_compile__(_env), do: quote(do: def(run, do: Enum.each(Enum.reverse(@names), &IO.puts("#{&1}: #{apply(__MODULE__, &1, [])}"))))

  defmacro check(title, do: body) do
    name = String.to_atom(title)

    quote do
      @names [unquote(name) | @names]
      def unquote(name)(), do: unquote(body)
    end
  end

  defmacro expect({operator, _, [left, right]} = code) do
    quote do
      {left, right} = {unquote(left), unquote(right)}

      if unquote(operator)(left, right),
        do: "ok",
        else: "line #{unquote(__CALLER__.line)}: #{unquote(Macro.to_string(code))} failed, left is #{inspect(left)}"
    end
  end
end

defmodule Arithmetic do
  use Checks
  check "adds", do: expect(1 + 2 == 3)
  check "multiplies", do: expect((1 + 2) * 3 > Enum.sum([4, 6]))

  check "keeps its variables" do
    left = %{a: [1]}
    expect(left.a ++ [2] == [1])
  end
end

Arithmetic.run()
