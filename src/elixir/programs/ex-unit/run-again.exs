Code.put_compiler_option(:ignore_module_conflict, true)
ExUnit.start(formatters: [])
ExUnit.after_suite(&IO.puts("after the suite: #{&1.failures} of #{&1.total} fail"))
show = fn totals, label -> IO.inspect(Enum.sort(totals), label: label) end

show.(ExUnit.run(), "before any module")

defmodule FirstTest do
  use ExUnit.Case
  test "passes", do: assert(1 + 1 == 2)
end

show.(ExUnit.run(), "first")

defmodule SecondTest do
  use ExUnit.Case, async: true
  test "fails", do: assert(1 + 1 == 3)

  defmodule InnerTest do
    use ExUnit.Case
    @tag :skip
    test "is skipped", do: :ok
  end
end

show.(ExUnit.run(), "second, with a nested module")
show.(ExUnit.run(), "nothing new")

defmodule FirstTest do
  use ExUnit.Case
  test "passes", do: assert(1 + 1 == 2)
  test "fails now", do: flunk("no")
end

show.(ExUnit.run(), "redefined")

define = fn expected ->
  defmodule LateTest do
    use ExUnit.Case
    test "compares", do: assert(1 + 1 == unquote(expected))
  end
end

for expected <- [2, 3, 3] do
  define.(expected)
  show.(ExUnit.run(), "in a function")
end

define.(2)
define.(3)
show.(ExUnit.run(), "defined twice")

for name <- [OneTest, OtherTest] do
  defmodule name do
    use ExUnit.Case
    test "passes", do: :ok
  end
end

show.(ExUnit.run(), "in a loop")

defmodule LastTest do
  use ExUnit.Case
  test "fails at the exit", do: flunk("no")
end
