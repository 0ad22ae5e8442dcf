defmodule Machine do
  defstruct stack: [], words: %{}

  defmodule Underflow do
    defexception [:word]
    @impl true
    def message(%{word: word}), do: "stack underflow in #{word}"
  end

  def run(machine, text) when is_binary(text), do: run(machine, String.split(text))
  def run(machine, []), do: machine

  def run(%__MODULE__{} = machine, [":", name | rest]) do
    {body, [";" | rest]} = Enum.split_while(rest, &(&1 != ";"))
    run(put_in(machine.words[name], body), rest)
  end

  def run(%{words: words} = machine, [word | rest]) when is_map_key(words, word), do: run(machine, words[word] ++ rest)
  def run(machine, [word | rest]), do: run(update_in(machine.stack, &step(word, &1)), rest)

  for {word, operator} <- [{"+", :+}, {"-", :-}, {"*", :*}, {"/", :div}] do
    defp step(unquote(word), [b, a | rest]), do: [unquote(operator)(a, b) | rest]
  end

  defp step("dup", [top | _] = stack), do: [top | stack]
  defp step("swap", [a, b | rest]), do: [b, a | rest]
  defp step(<<digit, _::binary>> = word, stack) when digit in ?0..?9, do: [String.to_integer(word) | stack]
  defp step(word, _stack), do: raise(Underflow, word: word)
end

machine = Machine.run(struct(Machine), ": square dup * ; 3 square 200 swap /")
IO.inspect(machine)
Machine.run(machine, "+")
