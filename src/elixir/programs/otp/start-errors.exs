defmodule Tree do
  use Supervisor
  def init(fun), do: fun.()
end

defmodule Pool do
  use DynamicSupervisor
  def init(fun), do: fun.()
end

defmodule Child do
  def start_link(fun), do: fun.()
end

Logger.configure(level: :none)
Process.flag(:trap_exit, true)

show = fn label, {:error, reason} ->
  text = reason |> Exception.format_exit() |> String.replace(~r/#PID<[\d.]+>/, "#PID")
  # Stack traces differ.
  IO.puts("#{label}: #{String.replace(text, ~r/\n +(\(\w+ [\d.]+\) )?[\w\/.-]+\.(exs?|erl):\d+: .*/, "")}")
end

agent = %{id: :a, start: {Agent, :start_link, [fn -> 1 end]}}
plain = %{id: :a, start: {Child, :start_link, [1]}}
start = &Supervisor.start_link(&1, strategy: :one_for_one)

show.("same id", start.([{Agent, fn -> 1 end}, {Agent, fn -> 2 end}]))
show.("same id, a tuple", start.([%{agent | id: {:a, "b"}}, %{agent | id: {:a, "b"}}]))
show.("no id", start.([Map.delete(plain, :id)]))
show.("no start", start.([%{id: :a}]))

for {key, value} <- [
      start: :nothing,
      start: {Child, :start_link, 1},
      restart: :always,
      restart: nil,
      shutdown: -1,
      shutdown: :soon,
      type: :boss,
      modules: :all,
      modules: ["Child"],
      significant: :yes,
      significant: true
    ],
    do: show.("#{key} #{inspect(value)}", start.([Map.put(plain, key, value)]))

significant = Map.put(plain, :significant, true)
show.("permanent", Supervisor.start_link([significant], strategy: :one_for_one, auto_shutdown: :any_significant))

for option <- [strategy: :one_for_two, max_restarts: -1, max_restarts: :many, max_seconds: 0, auto_shutdown: :soon],
    do: show.(inspect(option), Supervisor.start_link([], Keyword.merge([strategy: :one_for_one], [option])))

for result <- [
      :ok,
      {:ok, []},
      {:error, :no},
      {:ok, {:flags, []}},
      {:ok, {%{}, [:child]}}
    ],
    do: show.("init gives #{inspect(result)}", Supervisor.start_link(Tree, fn -> result end))

show.("init raises", Supervisor.start_link(Tree, fn -> raise "broken" end))
show.("init exits", Supervisor.start_link(Tree, fn -> exit(:early) end))

for option <- [strategy: :one_for_all, max_restarts: -1, max_seconds: 0, max_children: -1, extra_arguments: :none],
    do: show.("dynamic #{inspect(option)}", DynamicSupervisor.start_link([option]))

show.("dynamic init", DynamicSupervisor.start_link(Pool, fn -> :ok end))
show.("tasks", Task.Supervisor.start_link(max_children: :few))

for {label, fun} <- [
      error: fn -> {:error, :busy} end,
      value: fn -> :what end,
      raise: fn -> raise "broken" end,
      exit: fn -> exit(:early) end,
      throw: fn -> throw(:up) end,
      nested: fn -> start.([agent, agent]) end,
      flags: fn -> Supervisor.start_link([], strategy: :none) end,
      init: fn -> Supervisor.start_link(Tree, fn -> :ok end) end
    ],
    do: show.("child, #{label}", start.([%{id: Child, start: {Child, :start_link, [fun]}}]))

named = %{agent | start: {Agent, :start_link, [fn -> 1 end, [name: :taken]]}}
show.("same name", start.([named, %{named | id: :b}]))
IO.puts(Exception.format_exit({:bad_start_spec, []}))
IO.puts(Exception.format(:exit, {:start_spec, {:invalid_mfa, 1}}))
IO.puts(Exception.format_exit({{:supervisor_data, :odd}, {Tree, :start_link, [1]}}))
IO.puts(Exception.format_exit({:shutdown, {:start_spec, :missing_id}}))
