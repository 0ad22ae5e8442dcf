# Recorded with poolboy 1.5.2 and telemetry 1.3.0.
Logger.configure(level: :none)

defmodule Worker do
  @behaviour :poolboy_worker
  def start_link(args), do: Agent.start_link(fn -> args end)
end

status = fn label -> Process.sleep(30) && IO.inspect(:poolboy.status(:pool), label: label) end
options = [name: {:local, :pool}, worker_module: Worker, size: 2, max_overflow: 1]
{:ok, top} = Supervisor.start_link([:poolboy.child_spec(:pool, options, [:args])], strategy: :one_for_one)
status.("new")
IO.inspect(:poolboy.transaction(:pool, &Agent.get(&1, fn args -> args end)))
[a, b, c] = for n <- 1..3, do: tap(:poolboy.checkout(:pool), fn _ -> status.("#{n} out") end)
IO.inspect(:poolboy.checkout(:pool, false))

IO.inspect(
  try(
    do: :poolboy.checkout(:pool, true, 20),
    catch: (:exit, {reason, {module, :call, _}} -> {reason, module})
  )
)

waiter = Task.async(fn -> :poolboy.checkout(:pool) end)
status.("one waits")
:poolboy.checkin(:pool, a)
IO.inspect(Task.await(waiter) == a, label: "handed on")
status.("its owner has exited")
IO.inspect(Process.alive?(a), label: "kept beyond the size")
Process.exit(b, :kill)
status.("a lent worker was killed")
:poolboy.checkin(:pool, c)
:poolboy.checkin(:pool, c)
status.("checked in twice")
IO.inspect(:poolboy.transaction(:pool, & &1) == c, label: "last in, first out")
Process.exit(c, :kill)
status.("an idle worker was killed")
try(do: :poolboy.transaction(:pool, fn _ -> raise "boom" end), rescue: (_ -> status.("after a raise")))
worker = :poolboy.checkout(:pool)
Supervisor.stop(top)
Process.sleep(30)
IO.inspect(Process.alive?(worker), label: "outlives the pool")

{:ok, _} =
  :poolboy.start(name: {:local, :pool}, worker_module: Worker, size: 2, max_overflow: 0, strategy: :fifo)

[x, y, z] = for _ <- 1..3, do: :poolboy.transaction(:pool, & &1)
IO.inspect({x == y, x == z}, label: "first in, first out")
for _ <- 1..2, do: :poolboy.checkout(:pool)
waiter = Task.async(fn -> :poolboy.transaction(:pool, &Process.alive?/1) end)
status.("full")
Process.exit(x, :kill)
IO.inspect(Task.await(waiter), label: "the waiter gets a new worker")
IO.inspect(:poolboy.stop(:pool))

{:ok, _} = Application.ensure_all_started(:telemetry)
ref = :telemetry_test.attach_event_handlers(self(), [[:job, :start], [:job, :stop]])
IO.inspect(:telemetry.span([:job], %{id: 1}, fn -> {:done, %{rows: 2}, %{id: 2}} end))

for _ <- 1..2 do
  receive do: ({event, ^ref, measurements, metadata} ->
                 IO.inspect({event, Enum.sort(Map.keys(measurements)), metadata.id}))
end
