ExUnit.start(autorun: false, seed: 0, formatters: [], exclude: [:slow, kind: :net])

defmodule Worker do
  use GenServer
  def start_link(name), do: GenServer.start_link(Worker, name)

  def init(name) do
    Process.flag(:trap_exit, true)
    {:ok, name}
  end

  def terminate(reason, name), do: IO.puts("#{name} stops: #{inspect(reason)}")
  def remote(context), do: {:ok, remote: context.test_type}
end

defmodule BaseCase do
  use ExUnit.CaseTemplate

  using options do
    quote do
      @moduletag colour: unquote(options[:colour])
      def helper, do: :helped
    end
  end

  setup tags do
    {:ok, template: tags.async}
  end
end

defmodule CallbacksTest do
  use BaseCase, colour: :red
  import ExUnit.CaptureIO
  import ExUnit.CaptureLog
  require Logger

  setup_all do
    on_exit(fn -> IO.puts("after all") end)
    %{table: :ets.new(:shared, [:public])}
  end

  setup_all :second_for_all
  setup [:private, {Worker, :remote}]
  setup do: :ok

  defp second_for_all(context), do: [colours: [context.colour]]
  defp private(%{test: name}), do: %{private: name}

  @tag level: 3
  test "the context", context do
    IO.inspect(Enum.sort(Map.drop(context, [:file, :table, :test_pid])))
    IO.inspect({context.test_pid == self(), :ets.info(context.table, :size), helper()})
  end

  describe "a group" do
    @describetag level: 1
    setup %{level: level}, do: [double: 2 * level]

    test "has its own setup", %{double: double, describe: text}, do: IO.inspect({double, text})

    for level <- [5, 6] do
      @tag level: level
      test "level #{level}", context, do: IO.inspect({context.double, unquote(level), context.test})
    end
  end

  test "children stop before the callbacks, the latest first", context do
    IO.inspect(context[:double])
    test = self()
    on_exit(fn -> IO.puts("first; test alive: #{Process.alive?(test)}") end)
    on_exit(:named, fn -> IO.puts("replaced") end)
    on_exit(:named, fn -> IO.puts("second") end)
    start_supervised!({Worker, :a}, id: :a)
    start_link_supervised!({Worker, :b}, id: :b)
    {:ok, _} = start_supervised({Worker, :c}, id: :c)
    IO.inspect({stop_supervised!(:b), stop_supervised(:b)})
    start_supervised!({Worker, :b}, id: :b)
    IO.inspect(Task.await(Task.async(fn -> catch_error(on_exit(fn -> :ok end)) end)))
  end

  test "captures" do
    IO.inspect(capture_io(fn -> Task.await(Task.async(fn -> IO.puts("inner") end)) end))
    IO.inspect(with_io(fn -> {IO.write("a"), capture_io(fn -> IO.write("b") end)} end))
    IO.inspect(capture_io(:stderr, fn -> IO.puts(:stderr, "e") && IO.puts("not captured") end))
    {:ok, agent} = Agent.start_link(fn -> 0 end)
    IO.inspect(capture_io(fn -> Agent.get(agent, fn _ -> IO.puts("older process") end) end))
    log = fn -> Agent.get(agent, fn _ -> Logger.info("i") && Logger.error("e") end) end
    IO.inspect(capture_log([level: :error, format: "$level $message;"], log))
    IO.inspect(capture_log(log) =~ "[info] i")
  end

  @tag :slow
  test "excluded", do: IO.puts("never")
  @tag kind: :net
  test "excluded by value", do: IO.puts("never")
  @tag skip: "later"
  test "skipped", do: IO.puts("never")
  test "not implemented"
  @tag timeout: 20
  test "too slow", do: Process.sleep(:infinity)
  test "a failing callback", do: on_exit(fn -> exit(:late) end)

  test "a linked crash" do
    on_exit(fn -> IO.puts("cleans up after a crash") end)
    spawn_link(fn -> exit(:crash) end)
    Process.sleep(:infinity)
  end
end

IO.inspect(Enum.sort(ExUnit.run()))
