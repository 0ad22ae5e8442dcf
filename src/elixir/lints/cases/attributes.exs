defmodule Attributes do
  @moduledoc "Text."
  Module.register_attribute(__MODULE__, :steps, accumulate: true)
  Module.register_attribute(__MODULE__, :registered, [])
  Module.put_attribute(__MODULE__, :put, 1)
  @nothing nil
  @copy @missing_in_body

  def early, do: @late
  @late 1
  def late, do: @late
  def misspelt(@limt), do: 1
  def fine, do: {@steps, @registered, @put, @nothing, @moduledoc, @copy, @behaviour}
  defmacro elsewhere, do: quote(do: @in_the_caller)
end

defimpl String.Chars, for: Attributes do
  @impl true
  def to_string(_), do: inspect({@for, @protocol})
end

defmodule Shape do
  @callback area(term) :: number
  @callback name(term, term) :: term
  @macrocallback sides() :: Macro.t()
end

defmodule Square do
  @behaviour Shape
  @impl Shape
  def area(side), do: side * side
  @impl true
  def name(_a, _b, _c \\ 1), do: :square
  @impl true
  defmacro sides, do: 4
  @impl true
  def area(a, b), do: a * b
  @impl Shape
  def volume(_), do: 0
  @impl GenServer
  def init(_), do: hidden()
  @impl true
  defp hidden, do: 0
  @impl false
  def helper, do: 0
end

defmodule Plain do
  @impl true
  def init(state), do: {:ok, state}
end

defmodule Server do
  use GenServer
  @impl true
  def init(state), do: {:ok, state}
  @impl true
  def handle_inf(_message, state), do: {:noreply, state}
  @impl GenServer
  def handle_cast(_request, _from, state), do: {:noreply, state}
  @impl true
  def format_status(_reason, status), do: status
end

defmodule App do
  use Application
  @impl true
  def start(_, _), do: :ignore
  @impl true
  def config_change(_, _, _), do: :ok
  @impl true
  def start_phase(_, _, _), do: :ok
end

defmodule Failure do
  defexception [:reason]
  @impl true
  def message(_), do: "failed"
  @impl true
  def blame(exception, stack), do: {exception, stack}
end

defmodule Events do
  @behaviour :gen_event
  @impl true
  def init(state), do: {:ok, state}
  @impl true
  def handle_event(_, state), do: {:ok, state}
  @impl true
  def handle_call(_, state), do: {:ok, :ok, state}
end
