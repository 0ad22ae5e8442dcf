defmodule Distance do
  def between(left, right), do: left |> String.graphemes() |> solve(String.graphemes(right), %{}) |> elem(0)

  defp solve([], rest, memo), do: {length(rest), memo}
  defp solve(rest, [], memo), do: {length(rest), memo}
  defp solve([same | left], [same | right], memo), do: solve(left, right, memo)
  defp solve(left, right, memo) when is_map_key(memo, {left, right}), do: {memo[{left, right}], memo}

  defp solve([_ | a] = left, [_ | b] = right, memo) do
    {costs, memo} = Enum.map_reduce([{a, right}, {left, b}, {a, b}], memo, fn {a, b}, memo -> solve(a, b, memo) end)
    cost = Enum.min(costs) + 1
    {cost, Map.put(memo, {left, right}, cost)}
  end
end

for {left, right} <- [{"kitten", "sitting"}, {"intention", "execution"}, {"noe\u0308l 👩‍👩‍👧", "noel"}] do
  IO.inspect({Distance.between(left, right), String.jaro_distance(left, right), String.myers_difference(left, right)})
end
