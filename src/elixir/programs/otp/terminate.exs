defmodule Resource do
  use GenServer

  def start_link({name, trap?}), do: GenServer.start_link(__MODULE__, {name, trap?}, name: name)

  def init({name, trap?}) do
    Process.flag(:trap_exit, trap?)
    IO.puts("open #{name}")
    {:ok, name}
  end

  def terminate(reason, name) do
    IO.puts("close #{name}: #{inspect(reason)}")
    if name == :stuck, do: Process.sleep(:infinity)
  end
end

children = [
  Supervisor.child_spec({Resource, {:file, true}}, id: :file),
  Supervisor.child_spec({Resource, {:careless, false}}, id: :careless),
  Supervisor.child_spec({Resource, {:stuck, true}}, id: :stuck, shutdown: 2000),
  Supervisor.child_spec({Resource, {:killed, true}}, id: :killed, shutdown: :brutal_kill)
]

{:ok, supervisor} = Supervisor.start_link(children, strategy: :one_for_one)
refs = for name <- [:file, :careless, :stuck, :killed], do: {name, Process.monitor(name)}
Supervisor.stop(supervisor)
for {name, ref} <- refs, do: receive(do: ({:DOWN, ^ref, _, _, reason} -> IO.inspect({name, reason})))
