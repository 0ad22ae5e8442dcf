Logger.configure(level: :error)

defmodule Part do
  use Application

  def start(_type, inner) do
    IO.inspect(Application.ensure_all_started(:logger))

    if inner do
      IO.inspect(:application.load({:application, inner, [mod: {Part, nil}, vsn: ~c"1"]}))
      IO.inspect(Application.spec(inner, :vsn))
      IO.inspect(Application.ensure_all_started(inner))
      IO.inspect(Application.start(inner))
      IO.inspect(Application.stop(inner))
      IO.inspect(Task.await(Task.async(fn -> Application.start(inner) end)))
      IO.inspect(running())
    end

    Process.sleep(20)
    Supervisor.start_link([], strategy: :one_for_one)
  end

  def running, do: for({app, _, _} <- Application.started_applications(), app in [:outer, :inner, :slow], do: app)
end

:application.load({:application, :outer, [mod: {Part, :inner}]})
IO.inspect(Application.ensure_all_started(:outer))
IO.inspect(Part.running())

:application.load({:application, :slow, [mod: {Part, nil}]})
tasks = for _ <- 1..2, do: Task.async(fn -> Application.ensure_started(:slow) end)
IO.inspect(Task.await_many(tasks))
