Logger.configure(level: :none)

for restart <- [:permanent, :transient, :temporary], reason <- [:normal, {:shutdown, :done}, :crash] do
  child = %{id: :child, start: {Agent, :start_link, [fn -> 0 end]}, restart: restart}
  {:ok, supervisor} = Supervisor.start_link([child], strategy: :one_for_one)
  [{:child, pid, :worker, [Agent]}] = Supervisor.which_children(supervisor)
  Agent.stop(pid, reason)
  Stream.interval(10) |> Stream.take(1000) |> Enum.find(fn _ -> not List.keymember?(Supervisor.which_children(supervisor), pid, 1) end)
  states = for {_, new, _, _} <- Supervisor.which_children(supervisor), do: if(is_pid(new), do: :restarted, else: new)
  IO.inspect({restart, reason, states})
end
