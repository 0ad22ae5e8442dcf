defmodule Worker do
  use GenServer, restart: :permanent
  def start_link({name, main}), do: GenServer.start_link(__MODULE__, {name, main}, name: name)

  def init({name, main}) do
    send(main, {:started, name})
    {:ok, name}
  end
end

started = fn ->
  Stream.repeatedly(fn ->
    receive do
      {:started, name} -> name
    after
      30 -> nil
    end
  end)
  |> Enum.take_while(& &1)
end

for strategy <- [:one_for_one, :rest_for_one, :one_for_all] do
  children = for name <- [:a, :b, :c], do: Supervisor.child_spec({Worker, {name, self()}}, id: name)
  {:ok, supervisor} = Supervisor.start_link(children, strategy: strategy)
  [:a, :b, :c] = started.()
  Process.exit(Process.whereis(:b), :kill)
  IO.inspect(started.(), label: strategy)
  Supervisor.stop(supervisor)
end
