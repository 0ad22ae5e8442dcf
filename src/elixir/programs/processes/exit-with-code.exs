IO.puts("before")
exit({:shutdown, 3})
