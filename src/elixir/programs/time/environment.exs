IO.inspect({System.get_env("SHOP_PORT"), System.get_env("SHOP_PORT", "4000"), System.argv()})
{_, ref} = spawn_monitor(fn -> System.put_env(%{"SHOP_PORT" => "8080"}) end)
receive do: ({:DOWN, ^ref, _, _, _} -> IO.inspect(System.fetch_env("SHOP_PORT")))
System.delete_env("SHOP_PORT")

try do
  System.fetch_env!("SHOP_PORT")
rescue
  error in System.EnvError -> IO.puts(Exception.message(error))
end

System.halt(3)
IO.puts("not reached")
