defmodule Agent do
  defmacro __using__(options) do
    quote bind_quoted: [options: options] do
      def child_spec(argument),
        do:
          Supervisor.child_spec(
            %{id: __MODULE__, start: {__MODULE__, :start_link, [argument]}},
            unquote(Macro.escape(options))
          )

      defoverridable child_spec: 1
    end
  end

  def child_spec(argument), do: %{id: Agent, start: {Agent, :start_link, [argument]}}

  def start_link(fun, options \\ []) when is_function(fun, 0),
    do: GenServer.start_link(Agent.Server, fun, options)

  def start_link(module, name, args, options \\ []),
    do: GenServer.start_link(Agent.Server, {module, name, args}, options)

  def start(fun, options \\ []) when is_function(fun, 0), do: GenServer.start(Agent.Server, fun, options)

  def start(module, name, args, options \\ []),
    do: GenServer.start(Agent.Server, {module, name, args}, options)

  def get(agent, fun, timeout \\ 5000) when is_function(fun, 1),
    do: GenServer.call(agent, {:get, fun}, timeout)

  def get(agent, module, name, args, timeout \\ 5000),
    do: GenServer.call(agent, {:get, {module, name, args}}, timeout)

  def update(agent, fun, timeout \\ 5000) when is_function(fun, 1),
    do: GenServer.call(agent, {:update, fun}, timeout)

  def update(agent, module, name, args, timeout \\ 5000),
    do: GenServer.call(agent, {:update, {module, name, args}}, timeout)

  def get_and_update(agent, fun, timeout \\ 5000) when is_function(fun, 1),
    do: GenServer.call(agent, {:get_and_update, fun}, timeout)

  def get_and_update(agent, module, name, args, timeout \\ 5000),
    do: GenServer.call(agent, {:get_and_update, {module, name, args}}, timeout)

  def cast(agent, fun) when is_function(fun, 1), do: GenServer.cast(agent, {:cast, fun})
  def cast(agent, module, name, args), do: GenServer.cast(agent, {:cast, {module, name, args}})

  def stop(agent, reason \\ :normal, timeout \\ :infinity), do: GenServer.stop(agent, reason, timeout)
end

defmodule Agent.Server do
  def init(initial), do: {:ok, run(initial, [])}

  def handle_call({:get, fun}, _from, state), do: {:reply, run(fun, [state]), state}
  def handle_call({:update, fun}, _from, state), do: {:reply, :ok, run(fun, [state])}

  def handle_call({:get_and_update, fun}, _from, state) do
    case run(fun, [state]) do
      {reply, next} -> {:reply, reply, next}
      other -> {:stop, {:bad_return_value, other}, state}
    end
  end

  def handle_cast({:cast, fun}, state), do: {:noreply, run(fun, [state])}
  def handle_info(message, state), do: :elixir_server.unexpected(Agent.Server, message, state)

  defp run({module, name, extra}, args), do: apply(module, name, args ++ extra)
  defp run(fun, args), do: apply(fun, args)
end
