defmodule Shop.CacheTest do
  use ExUnit.Case
  alias Shop.Cache

  # These pass only in this order: the second test leaves its cache running.
  test "renders a page" do
    start_supervised!({Cache, :pages})
    assert Cache.fetch(:pages, :home, fn -> "Welcome" end) == "Welcome"
  end

  test "renders a page only once" do
    {:ok, _cache} = Cache.start(:pages)
    Cache.fetch(:pages, :home, fn -> "Welcome" end)
    assert Cache.fetch(:pages, :home, fn -> "Hello" end) == "Welcome"
  end
end
