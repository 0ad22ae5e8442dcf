defmodule Calculator do
  def run(text), do: text |> tokens([]) |> sum() |> finish()

  defp finish({tree, []}), do: {:ok, evaluate(tree)}
  defp finish({_, [token | _]}), do: {:error, {:unexpected, token}}

  defp tokens("", done), do: Enum.reverse(done)
  defp tokens(" " <> rest, done), do: tokens(rest, done)
  defp tokens(<<char, rest::binary>>, done) when char in ~c"+-*/()", do: tokens(rest, [List.to_atom([char]) | done])

  defp tokens(text, done) do
    {number, rest} = Integer.parse(text)
    tokens(rest, [number | done])
  end

  defp sum(tokens), do: chain(product(tokens), [:+, :-], &product/1)
  defp product(tokens), do: chain(factor(tokens), [:*, :/], &factor/1)

  defp chain({left, rest} = done, operators, next) do
    with [operator | rest] <- rest, true <- operator in operators, {right, rest} <- next.(rest) do
      chain({{operator, left, right}, rest}, operators, next)
    else
      _ -> done
    end
  end

  defp factor([:- | rest]), do: with({tree, rest} <- factor(rest), do: {{:-, 0, tree}, rest})
  defp factor([number | rest]) when is_integer(number), do: {number, rest}

  defp factor([:"(" | rest]) do
    {tree, [:")" | rest]} = sum(rest)
    {tree, rest}
  end

  defp evaluate({operator, left, right}), do: apply(Kernel, operator, [evaluate(left), evaluate(right)])
  defp evaluate(number), do: number
end

for text <- ["1 + 2 * 3", "(1 + 2) * -3", "10 / 4 - 1", "1 2", "1 / 0", "(1", "*"] do
  try do
    IO.inspect(Calculator.run(text), label: text)
  rescue
    error -> IO.puts("#{text}: #{Exception.message(error)}")
  end
end
