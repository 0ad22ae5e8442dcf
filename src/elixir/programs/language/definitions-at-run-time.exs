# Modules that are defined in a branch, in a function, or by evaluating code.
if Code.ensure_loaded?(Enum) do
  defmodule Extra do
    defstruct here: true
    defmacro twice(x), do: quote(do: 2 * unquote(x))
  end
else
  defmodule Absent do
  end
end

for {name, n} <- [{One, 1}, {Two, 2}] do
  defmodule name do
    def n, do: unquote(n)
  end
end

limit = 2 + 3

defmodule User do
  require Extra
  @limit limit
  def all, do: {%Extra{}, Extra.twice(@limit), One.n() + Two.n(), Code.ensure_loaded?(Absent)}

  def make(value) do
    defmodule Inner do
      use GenServer
      @value value
      @setting Application.compile_env(:app, :key)
      def init(_), do: {:ok, {@value, @setting}}
      def handle_call(:get, _, state), do: {:reply, Process.sleep(5) && state, state}
    end

    {:ok, pid} = GenServer.start(Inner, nil)
    GenServer.call(pid, :get)
  end

  def broken do
    defmodule Broken do
      raise ArgumentError, "in the body"
    end
  end

  def evaluate(code) do
    import Integer, only: [is_odd: 1]
    alias String, as: S
    _ = {is_odd(1), S}
    Code.eval_string(code, [], __ENV__)
  end
end

IO.inspect(User.all())
IO.inspect(Code.ensure_loaded?(User.Inner))
IO.inspect(Code.put_compiler_option(:ignore_module_conflict, true))
IO.inspect(User.make(1))
Task.await(Task.async(fn -> apply(Application, :put_env, [:app, :key, :set]) end))
IO.inspect(User.make(%{a: 2}))
:code.purge(User.Inner)
IO.inspect({:code.delete(User.Inner), Code.ensure_loaded?(User.Inner)})

try do
  User.broken()
rescue
  error -> IO.inspect({error, Code.ensure_loaded?(User.Broken)})
end

if is_pid(spawn(fn -> :ok end)) do
  defmodule Decided do
    IO.puts("compiled when reached")
    def v, do: 1
  end
end

IO.inspect(Decided.v())

defmodule Version1 do
  def v, do: 1
end

IO.inspect(Version1.v())

defmodule Version1 do
  def v, do: 2
end

IO.inspect(Version1.v())

{:module, Made, _, _} = Module.create(Made, quote(do: def(v, do: :made)), Macro.Env.location(__ENV__))
IO.inspect(Task.await(Task.async(fn -> Made.v() end)))

{value, binding} = Code.eval_string("c = a + b; Process.sleep(1); c * 2", a: 1, b: 2)
IO.inspect({value, Enum.sort(binding)})
IO.inspect(Code.eval_quoted(quote(do: var!(x) + 1), x: 1))
IO.inspect(User.evaluate(~s|{is_odd(3), S.upcase("a"), __MODULE__}|))
[{module, _}] = Code.compile_string("defmodule Text do def v, do: :text end")
IO.inspect(module.v())
IO.inspect(Code.string_to_quoted!("a + 1"))
IO.inspect(elem(Code.string_to_quoted("(1"), 0))

for code <- ["(1", "nope()", "1 / 0"] do
  try do
    Code.eval_string(code)
  rescue
    error -> IO.inspect(error.__struct__)
  end
end
