defmodule Lisp do
  def read(text), do: Regex.scan(~r/[()]|[^\s()]+/, text) |> List.flatten() |> form() |> elem(0)

  defp form(["(" | rest]), do: items(rest, [])
  defp form([word | rest]), do: {if(word =~ ~r/^-?\d+$/, do: String.to_integer(word), else: word), rest}
  defp items([")" | rest], done), do: {Enum.reverse(done), rest}
  defp items(tokens, done), do: with({item, rest} <- form(tokens), do: items(rest, [item | done]))

  def eval(number, _env) when is_integer(number), do: number
  def eval(name, env) when is_binary(name), do: Map.get_lazy(env, name, fn -> throw({:unbound, name}) end)
  def eval(["if", test, yes, no], env), do: eval(if(eval(test, env), do: yes, else: no), env)
  def eval(["lambda", names, body], env), do: &eval(body, Enum.into(Enum.zip(names, &1), env))
  def eval(["let", name, value, body], env), do: eval(body, Map.put(env, name, eval(value, env)))
  def eval([fun | args], env), do: eval(fun, env).(Enum.map(args, &eval(&1, env)))
end

env = %{"+" => &Enum.sum/1, "*" => &Enum.product/1, "=" => fn [a, b] -> a == b end}

for source <- [
      "(let twice (lambda (f x) (f (f x))) (twice (lambda (n) (* n n)) 3))",
      "(let f (lambda (f n) (if (= n 0) 1 (* n (f f (+ n -1))))) (f f 25))",
      "(let f (lambda (f n) (if (= n 0) 0 (+ 1 (f f (+ n -1))))) (f f 3000))",
      "(+ 1 nothing)"
    ] do
  IO.inspect(try(do: Lisp.eval(Lisp.read(source), env), catch: (reason -> reason)))
end
