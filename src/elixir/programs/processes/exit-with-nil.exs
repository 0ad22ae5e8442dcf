# Only :normal is a normal exit. An exit with a missing value still takes the linked processes down.
{_, ref} =
  spawn_monitor(fn ->
    spawn_link(fn -> exit(Map.get(%{}, :reason)) end)
    Process.sleep(100)
  end)

receive do: ({:DOWN, ^ref, _, _, reason} -> IO.inspect(reason))
