System.put_env(%{"SHOP_KEPT" => "1", "SHOP_MODE" => "before"})
IO.inspect(System.get_env("SHOP_MODE"))

defmodule Shop do
  System.put_env(%{"SHOP_MODE" => "trial", "SHOP_GONE" => "1"})
  System.delete_env("SHOP_GONE")
  Application.put_env(:shop, :size, 3)
end

IO.inspect(Enum.map(~w(SHOP_KEPT SHOP_MODE SHOP_GONE), &System.get_env/1))
IO.inspect(Application.get_env(:shop, :size))
