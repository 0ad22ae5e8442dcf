defmodule Child do
  def start_link(:ignore), do: :ignore
  def start_link(:refuse), do: {:error, :refused}
  def start_link(state), do: Agent.start_link(fn -> state end)
  def child_spec(argument), do: %{id: {:child, argument}, start: {Child, :start_link, [argument]}}
end

show = fn
  {:ok, pid} when is_pid(pid) -> IO.puts("started")
  {:error, {:already_started, _}} -> IO.puts("already started")
  other -> IO.inspect(other)
end

{:ok, supervisor} = Supervisor.start_link([], strategy: :one_for_one)
for argument <- ["a", "a", :ignore, :refuse], do: show.(Supervisor.start_child(supervisor, {Child, argument}))

for action <- [:delete_child, :restart_child, :terminate_child, :restart_child, :terminate_child, :delete_child, :delete_child],
    do: show.(apply(Supervisor, action, [supervisor, {:child, "a"}]))

IO.inspect(Supervisor.which_children(supervisor))

Process.flag(:trap_exit, true)
IO.inspect(Supervisor.start_link([{Child, 1}, {Child, :refuse}], strategy: :one_for_all))
IO.inspect(Supervisor.start_link([{Child, 1}, {Child, 1}], strategy: :one_for_all))
IO.inspect(Supervisor.start_link([], strategy: :all_for_one))
