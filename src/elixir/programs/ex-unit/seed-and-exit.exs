System.at_exit(fn _status -> IO.puts("after the tests") end)
ExUnit.start(formatters: [])
System.at_exit(fn _status -> IO.puts("before the tests") end)

defmodule SeedTest do
  use ExUnit.Case

  test "only the test's own process has a seed" do
    IO.inspect({elem(:rand.export_seed(), 0), Task.await(Task.async(&:rand.export_seed/0))})
  end
end
