# A library can answer the calls of a supervisor in a server of its own.
defmodule Keeper do
  use GenServer

  def init(_) do
    Process.put(:callback, Keeper.Callback)
    {:ok, :state}
  end

  def handle_call(:which_children, _, state), do: {:reply, [{:a, :restarting, :worker, [Agent]}], state}

  def handle_call(:count_children, _, state),
    do: {:reply, [active: 0, workers: 1, supervisors: 0, specs: 1], state}

  def handle_call({:get_childspec, id}, _, state),
    do: {:reply, {:ok, %{id: id, start: {Agent, :start_link, [1]}}}, state}

  def format_status(:normal, [_dictionary, state]),
    do: [data: [{~c"State", state}], supervisor: [{~c"Callback", Process.get(:callback)}]]

  def unquote(:"a name with/2 in it")(), do: fn -> :ok end
end

{:ok, pid} = GenServer.start_link(Keeper, nil)
IO.inspect(Supervisor.which_children(pid))
IO.inspect(:supervisor.which_children(pid))
IO.inspect(Enum.sort(Map.to_list(Supervisor.count_children(pid))))
IO.inspect(:supervisor.count_children(pid))
IO.inspect(elem(:supervisor.get_childspec(pid, :a), 1).start)
IO.inspect(:supervisor.get_callback_module(pid))
IO.inspect(:sys.get_state(pid))

# Such a library takes a child's module from its start function.
IO.inspect(Function.info(apply(Keeper, :"a name with/2 in it", []), :module))
