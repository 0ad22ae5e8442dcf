defmodule Tree do
  defstruct root: nil

  def insert(nil, key), do: {nil, key, nil}
  def insert({left, own, right}, key) when key < own, do: {insert(left, key), own, right}
  def insert({left, own, right}, key) when key > own, do: {left, own, insert(right, key)}
  def insert(node, _key), do: node

  def keys(nil), do: []
  def keys({left, key, right}), do: keys(left) ++ [key | keys(right)]

  defimpl Enumerable do
    def reduce(tree, command, fun), do: Enumerable.reduce(Tree.keys(tree.root), command, fun)
    def count(_tree), do: {:error, __MODULE__}
    def member?(_tree, _key), do: {:error, __MODULE__}
    def slice(_tree), do: {:error, __MODULE__}
  end

  defimpl Collectable do
    def into(tree) do
      {tree.root,
       fn
         root, {:cont, key} -> Tree.insert(root, IO.inspect(key, label: "insert"))
         root, :done -> %Tree{root: root}
         _root, :halt -> IO.puts("halted")
       end}
    end
  end

  defimpl Inspect do
    import Inspect.Algebra
    def inspect(tree, opts), do: concat(["#Tree<", to_doc(Enum.to_list(tree), opts), ">"])
  end
end

tree = for key <- [5, 2, 5, 8, 1], uniq: true, into: struct(Tree), do: IO.inspect(key, label: "make")
IO.inspect({tree, Enum.take(tree, 2), 8 in tree, Enum.zip(tree, ~w(a b)a), Enum.at(tree, -1)})
try do: for(key <- [1, 0], into: tree, do: div(6, key)), rescue: (error -> IO.inspect(error))
