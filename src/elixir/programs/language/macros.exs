defmodule Routes do
  defmacro __using__(options) do
    quote do
      import Routes
      Module.register_attribute(__MODULE__, :paths, accumulate: true)
      @before_compile Routes
      def fallback, do: unquote(options) |> hd() |> elem(1)
      defoverridable fallback: 0
    end
  end

  defmacro get(path, do: body) do
    quote do
      @paths unquote(path)
      def call(unquote(path), var!(user)), do: unquote(body)
    end
  end

  defmacro __before_compile__(env) do
    quote do
      def paths, do: unquote(Module.get_attribute(env.module, :paths))
      def call(_, _), do: fallback()
    end
  end

  defmacro swap(a, b) do
    quote do
      held = unquote(a)
      {unquote(b), held}
    end
  end
end

defprotocol Size do
  @fallback_to_any true
  def size(term)
end

defimpl Size, for: [Tuple, Any] do
  def size(term), do: if(is_tuple(term), do: tuple_size(term), else: @for)
end

defmodule Site do
  use Routes, missing: 404

  defmodule Oops do
    defexception [:code]
    def message(%{code: code}), do: "code #{code}"
  end

  get "/", do: "hello #{user}"
  get "/fail", do: raise(Oops, code: user)

  def fallback, do: {:error, super()}

  for {name, value} <- [one: 1, two: 2] do
    def unquote(name)(), do: unquote(value)
  end

  def swapped(held), do: {swap(1, held), held}
  defdelegate flip(list), to: :lists, as: :reverse
end

IO.inspect({Site.paths(), Site.call("/", "ann"), Site.call("/x", nil), Site.two()})
IO.inspect({Site.swapped(2), Site.flip([1, 2]), Size.size({1, 2}), Size.size(1)})

try do
  Site.call("/fail", 7)
rescue
  error in [ArgumentError, Site.Oops] -> IO.puts(Exception.message(error))
end
