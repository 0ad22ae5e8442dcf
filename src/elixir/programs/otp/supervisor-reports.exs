defmodule Worker do
  use GenServer
  def start_link(fun), do: GenServer.start_link(Worker, fun, name: Worker)
  def start_failing, do: start_link(fn -> {:stop, :no_config} end)
  def init(fun), do: fun.()
  def handle_cast({:stop, reason}, state), do: {:stop, reason, state}
end

defmodule Shop do
  use Application
  def start(_type, :odd), do: :odd
  def start(_type, :exit), do: exit({:supervisor_data, {:invalid_period, 0}})
  def start(_type, children), do: Supervisor.start_link(children, strategy: :one_for_one, max_restarts: 0)
end

:logger.update_handler_config(:default, :formatter, Logger.Formatter.new(format: "[$level] $message\n"))
Process.flag(:trap_exit, true)

step = fn label, fun ->
  IO.puts("-- #{label}")
  fun.()
  Process.sleep(100)
end

worker = {Worker, fn -> {:ok, 0} end}
start = &Supervisor.start_link(&1, strategy: :one_for_one, max_restarts: 2, name: :tree)

step.("same id", fn -> start.([worker, worker]) end)
step.("child does not start", fn -> start.([{Worker, fn -> {:stop, :no_config} end}]) end)
step.("start", fn -> start.([worker]) end)
step.("child is killed", fn -> Process.exit(Process.whereis(Worker), :kill) end)
step.("child stops", fn -> GenServer.cast(Worker, {:stop, {:start_spec, {:invalid_shutdown, -1}}}) end)
step.("too many restarts", fn -> GenServer.cast(Worker, {:stop, :jammed}) end)
step.("start", fn -> start.([]) end)
step.("supervisor is stopped", fn -> Supervisor.stop(:tree, :shutdown) end)
step.("dynamic start", fn -> DynamicSupervisor.start_link(name: :pool, max_restarts: 0) end)
step.("dynamic child does not start", fn -> DynamicSupervisor.start_child(:pool, {Worker, fn -> {:stop, :no} end}) end)
step.("dynamic child", fn -> DynamicSupervisor.start_child(:pool, worker) end)
step.("dynamic child is killed", fn -> Process.exit(Process.whereis(Worker), :kill) end)

plain = %{id: :a, start: {Worker, :start_link, [1]}}
:application.load({:application, :twice, [mod: {Shop, [plain, plain]}]})
step.("application with the same id", fn -> Application.start(:twice) end)
failing = %{id: :a, start: {Worker, :start_failing, []}}
:application.load({:application, :failing, [mod: {Shop, [failing]}]})
step.("application whose child does not start", fn -> Application.start(:failing) end)
:application.load({:application, :odd, [mod: {Shop, :odd}]})
step.("application with a bad value", fn -> Application.start(:odd) end)
:application.load({:application, :exiting, [mod: {Shop, :exit}]})
step.("application that exits", fn -> Application.start(:exiting) end)
:application.load({:application, :shop, [mod: {Shop, [worker]}]})
step.("application", fn -> Application.start(:shop) end)
step.("application gives up", fn -> Process.exit(Process.whereis(Worker), :kill) end)
