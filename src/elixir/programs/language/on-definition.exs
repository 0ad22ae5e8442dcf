defmodule Routes do
  def __on_definition__(env, kind, name, args, guards, _body) do
    if path = Module.delete_attribute(env.module, :route) do
      Module.put_attribute(env.module, :routes, {path, kind, name, Enum.map(args ++ guards, &Macro.to_string/1)})
    end
  end
end

defmodule Site do
  Module.register_attribute(__MODULE__, :routes, accumulate: true)
  @on_definition Routes

  @route "/"
  def home(_params), do: "home"
  def helper, do: :no_route
  @route "/users"
  def users(%{"page" => page}) when page > 0, do: "page #{page}"
  def routes, do: @routes
end

IO.inspect(Site.routes())
