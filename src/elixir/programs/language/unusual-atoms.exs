# Names that mean something to JavaScript, or to the code that the compiler generates, are ordinary atoms.
defmodule Odd do
  defstruct constructor: 1, __proto__: 2, "$": :list
  def id(value), do: value
  def unquote(:"$1\"); throw 1; (\"")(value), do: {:"$99999999999", id(value), :"$0"}
end

struct = struct(Odd)
IO.inspect(%{struct | constructor: 3})
IO.inspect({struct.__proto__, is_list(struct), is_map(struct)})
IO.inspect(apply(Odd, :"$1\"); throw 1; (\"", [1]))

for key <- [:constructor, :toString, :__proto__, :length, :size, :bytes, :"$"] do
  plain = Odd.id(%{a: 1})
  found = for term <- [plain, {1}, [1], "a", self(), 1], do: match?(%{^key => _}, term)
  IO.inspect({key, plain[key], Enum.any?(found), Map.delete(Map.put(plain, key, 2), key) == plain})
end

IO.inspect(case(1, do: ({_} -> :tuple; _ -> :number)))
