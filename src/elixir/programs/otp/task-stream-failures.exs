Logger.configure(level: :none)
work = fn n -> if n == 2, do: exit(:two), else: n end
{:ok, supervisor} = Task.Supervisor.start_link()
IO.inspect(Task.Supervisor.async_stream_nolink(supervisor, 1..3, work) |> Enum.to_list())

{_, ref} = spawn_monitor(fn -> Task.async_stream(1..3, work) |> Stream.run() end)
receive do: ({:DOWN, ^ref, _, _, reason} -> IO.inspect(reason, label: "a linked task ends its caller"))

Process.flag(:trap_exit, true)
IO.inspect(Task.Supervisor.async_stream(supervisor, 1..3, work) |> Enum.to_list())
IO.inspect(Process.info(self(), :messages))
