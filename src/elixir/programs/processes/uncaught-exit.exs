IO.puts("before")
exit(:gone_wrong)
