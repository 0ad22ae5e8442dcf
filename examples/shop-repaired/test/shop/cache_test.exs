defmodule Shop.CacheTest do
  use ExUnit.Case
  alias Shop.Cache

  test "renders a page" do
    start_supervised!({Cache, :pages})
    assert Cache.fetch(:pages, :home, fn -> "Welcome" end) == "Welcome"
  end

  test "renders a page only once" do
    start_supervised!({Cache, :pages})
    Cache.fetch(:pages, :home, fn -> "Welcome" end)
    assert Cache.fetch(:pages, :home, fn -> "Hello" end) == "Welcome"
  end
end
