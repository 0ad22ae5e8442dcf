# Whether the parent survives is a race, so only the report is printed.
Process.flag(:trap_exit, true)
ExUnit.start(autorun: false)

log =
  ExUnit.CaptureLog.capture_log(fn ->
    {:ok, top} = Supervisor.start_link([{Registry, keys: :unique, name: Rooms}], strategy: :one_for_one)
    Process.exit(Process.whereis(Rooms), :kill)
    Process.sleep(500)
    if Process.alive?(top), do: Supervisor.stop(top)
  end)

IO.puts(Regex.run(~r/GenServer.*\n.*\nLast message: {:EXIT/, log))
