ExUnit.start(autorun: false, seed: 0, formatters: [], max_failures: 10)
Application.put_env(:ex_unit, :refute_receive_timeout, 7)
ExUnit.configure(exclude: :pending, colour_of_the_day: :blue)
ExUnit.configure(assert_receive_timeout: 5)
ExUnit.after_suite(fn totals -> IO.inspect(Enum.sort(totals), label: "first registered") end)
ExUnit.after_suite(fn _ -> IO.puts("last registered") end)

keys = ~w(exclude colour_of_the_day max_failures seed assert_receive_timeout refute_receive_timeout trace)a
IO.inspect(for key <- keys, do: {ExUnit.configuration()[key], Application.get_env(:ex_unit, key, false)})
IO.inspect({ExUnit.plural_rule("story"), ExUnit.plural_rule("story", "stories"), ExUnit.plural_rule("story")})
IO.inspect(ExUnit.fetch_test_supervisor())

defmodule Stories do
  defmacro story(text, do: body) do
    quote do
      name = ExUnit.Case.register_test(__MODULE__, __ENV__.file, __ENV__.line, :story, unquote(text), [:told])
      def unquote({{:unquote, [], [quote(do: name)]}, [], [quote(do: var!(context))]}), do: unquote(body)
    end
  end
end

defmodule NotRegisteredTest do
  use ExUnit.Case, register: false
  test "never runs", do: IO.puts("wrong")
end

defmodule OptionsTest do
  use ExUnit.Case
  import Stories

  ExUnit.Case.register_attribute(__MODULE__, :fixtures, accumulate: true)
  ExUnit.Case.register_describe_attribute(__ENV__, :room)
  ExUnit.Case.register_module_attribute(__MODULE__, :house)
  @house :red

  describe "inside" do
    @room :hall
    @fixtures :a
    @fixtures {:b, 1}
    test("one", context, do: IO.inspect(Enum.sort(context.registered)))
    test("two", context, do: IO.inspect(Enum.sort(context.registered)))
  end

  story("outside", do: IO.inspect({context.test, context.test_type, context.told, Enum.sort(context.registered)}))
  @last ExUnit.Case.get_last_registered_test(__MODULE__).name

  @tag :pending
  test "pending", do: IO.puts("wrong")

  test "the supervisor" do
    {:ok, supervisor} = ExUnit.fetch_test_supervisor()
    agent = start_supervised!({Agent, fn -> 0 end})
    IO.inspect({@last, match?([{Agent, ^agent, _, _}], Supervisor.which_children(supervisor))})
  end
end

ExUnit.run()
