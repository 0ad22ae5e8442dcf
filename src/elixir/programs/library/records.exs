defmodule Shapes do
  require Record
  Record.defrecord(:user, name: "nobody", tags: %{a: {1, 2, 3}}, age: nil)
  Record.defrecordp(:point, Point, [:x, :y])

  def origin, do: point(_: 0)
  def x(point(x: x)), do: x
  def kind(value) when Record.is_record(value, :user), do: :user
  def kind(value) when Record.is_record(value), do: :record
  def kind(_value), do: :other
end

defmodule Main do
  import Shapes

  def run do
    ann = user(name: "Ann")
    user(name: name) = older = user(ann, age: 40, tags: [])
    IO.inspect({user(), ann, older, name, user(older, :age), user(:age), user(older)})
    IO.inspect({origin(), x(origin()), Enum.map([ann, origin(), {}, {1}, 1], &kind/1)})

    for wrong <- [{:user, 1}, :lists.seq(1, 2)] do
      try do
        user(wrong)
      rescue
        error -> IO.puts(error.message)
      end
    end
  end
end

Main.run()
