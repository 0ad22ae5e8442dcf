defprotocol Shape do
  @fallback_to_any true
  def area(shape)
  def scale(shape, factor)
end

defmodule Circle do
  @enforce_keys [:radius]
  defstruct [:radius]

  defimpl Shape do
    def area(%{radius: radius}), do: Float.round(:math.pi() * radius ** 2, 3)
    def scale(circle, factor), do: %{circle | radius: circle.radius * factor}
  end

  defimpl String.Chars do
    def to_string(circle), do: "circle of #{circle.radius}"
  end
end

defimpl Shape, for: [Tuple, List] do
  def area(sides), do: Enum.product(if @for == Tuple, do: Tuple.to_list(sides), else: sides)
  def scale(sides, _factor), do: sides
end

defimpl Shape, for: Any do
  def area(_other), do: 0
  def scale(other, _factor), do: other
end

defmodule Demo do
  def run do
    for shape <- [%Circle{radius: 1.5}, {2, 3}, [4, 5], :point], do: IO.inspect({Shape.impl_for(shape), shape |> Shape.scale(2) |> Shape.area()})
    IO.puts("a #{%Circle{radius: 2}}")
    Enum.count(%Circle{radius: 1})
  rescue
    error in Protocol.UndefinedError -> IO.inspect({error.protocol, error.value})
  end
end

Demo.run()
