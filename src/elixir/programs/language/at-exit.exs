System.at_exit(fn status -> IO.puts("first registered: #{status}") end)
System.at_exit(fn status -> IO.puts("second registered: #{status}") && exit({:shutdown, 4}) end)
IO.puts("the script ends")
exit({:shutdown, 3})
