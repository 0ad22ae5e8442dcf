defmodule Stack do
  use GenServer

  def start_link(text), do: GenServer.start_link(__MODULE__, text, name: __MODULE__)
  def push(item), do: GenServer.cast(__MODULE__, {:push, item})
  def pop, do: GenServer.call(__MODULE__, :pop)

  @impl true
  def init(text), do: {:ok, String.split(text, ",", trim: true)}

  @impl true
  def handle_call(:pop, _from, [top | rest]), do: {:reply, {:ok, top}, rest}
  def handle_call(:pop, _from, []), do: {:reply, :empty, []}

  @impl true
  def handle_cast({:push, item}, items), do: {:noreply, [item | items]}
end

{:ok, pid} = Stack.start_link("hello,world")
IO.inspect(Stack.start_link("again") == {:error, {:already_started, pid}})
IO.inspect(Stack.push("elixir"))
for _ <- 1..4, do: IO.inspect(Stack.pop())
IO.inspect({GenServer.stop(Stack), GenServer.whereis(Stack), Stack.push("lost")})
IO.inspect(Stack.child_spec("a").start)
