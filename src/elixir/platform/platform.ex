# The platform's API under its original names. The module :mabeam is native, and calls the platform's own clients.
defmodule Foundation.ProcessRegistry do
  @doc "`{:ok, pid}` or `:error`. The namespace `:production` has this node's services and agents."
  def lookup(namespace, {:agent, agent}), do: lookup(namespace, agent)
  def lookup(namespace, name), do: :mabeam.lookup(namespace, name)

  def list_services(namespace \\ :production), do: :mabeam.list_services(namespace)
end

defmodule Foundation.Config do
  @doc "`{:ok, value}` for a path such as `[:agents, :task_interval_ms]`, or all settings."
  def get(path \\ []) do
    MABEAM.Foundation.Interface.with_service_fallback(
      :config_server,
      &GenServer.call(&1, {:get, path}),
      fn -> :mabeam.cached_config(path) end
    )
  end
end

defmodule MABEAM.Foundation.Interface do
  @doc "Calls `primary` with the service's pid. If there is none, or `primary` exits, the result is that of `fallback`."
  def with_service_fallback(service, primary, fallback)
      when is_function(primary, 1) and is_function(fallback, 0) do
    case :mabeam.lookup_service(service) do
      {:ok, pid} ->
        try do
          primary.(pid)
        catch
          :exit, _reason -> fallback.()
        end

      :error ->
        fallback.()
    end
  end
end

defmodule MABEAM.Events do
  @doc "While the event store is down, the node keeps the newest 256 events for it."
  def emit_agent_event(agent, type, data \\ %{}) when is_map(data) or is_list(data) do
    with :first_buffered <- :mabeam.emit(agent, type, if(is_list(data), do: Map.new(data), else: data)) do
      spawn(&store_later/0)
      :ok
    end
  end

  defp store_later do
    Process.sleep(250)
    if not :mabeam.store_buffered(), do: store_later()
  end

  @doc "The agent's newest 100 events in this node's store, oldest first."
  def query_agent_history(agent), do: :mabeam.events_of(agent)
end

defmodule MABEAM.Coordination do
  @doc "Waits for the agents' vote. `{:ok, consensus}` has the `:outcome`, which is `:accepted` or `:rejected`."
  def propose_variable_change(variable, value, options \\ []) do
    options = Keyword.validate!(options, timeout: nil)
    :mabeam.propose(variable, value, options[:timeout])
  end

  def get_variable(variable), do: :mabeam.get_variable(variable)
  def list_variables, do: :mabeam.list_variables()
  def list_agents, do: :mabeam.list_agents()
end

defmodule IEx.ExtraHelpers do
  @doc "`{:ok, settings}` without a call to the config server."
  def get_cached_config, do: :mabeam.cached_config([])

  def __help__ do
    """
      get_cached_config()  the platform's settings, also while the config server is down

    The platform's API is in Foundation.ProcessRegistry, Foundation.Config, MABEAM.Foundation.Interface,
    MABEAM.Events and MABEAM.Coordination.\
    """
  end
end
