Process.flag(:trap_exit, true)

defmodule Counter do
  def init(parent, :fail), do: :proc_lib.init_fail(parent, {:error, :refused}, {:exit, :normal})
  def init(_parent, :crash), do: exit(:crashed)
  def init(_parent, :hang), do: Process.sleep(:infinity)

  def init(parent, :server) do
    Process.register(self(), :entered)
    :proc_lib.init_ack(parent, {:ok, self()})
    :gen_server.enter_loop(Counter, [], 10, {:local, :entered}, {:continue, 5})
    IO.puts("never")
  end

  def init(parent, count) do
    :proc_lib.init_ack({:ok, self()})
    system_continue(parent, :sys.debug_options([]), count)
  end

  def system_continue(parent, debug, count) do
    receive do
      {:system, from, request} -> :sys.handle_system_msg(request, from, parent, Counter, debug, count)
      {:add, from, n} -> :gen.reply(from, count + n) && system_continue(parent, debug, count + n)
    end
  end

  def system_terminate(reason, _parent, _debug, count), do: IO.inspect({:terminate, count}) && exit(reason)
  def system_get_state(count), do: {:ok, {:count, count}}
  def system_code_change(count, _module, _old, extra), do: {:ok, count + extra}

  def init(count), do: {:ok, count}
  def handle_continue(n, count), do: {:noreply, count + n}
  def handle_call(:never, _from, count), do: {:noreply, count}
  def handle_call(n, _from, count), do: {:reply, count + n, count + n}
  def code_change(_old, _count, :refuse), do: {:error, :no}
  def code_change(_old, count, extra), do: {:ok, count * extra}
end

for how <- [:fail, :crash, :hang], do: IO.inspect(:proc_lib.start_link(Counter, :init, [self(), how], 50))
IO.inspect(Process.info(self(), :messages))

{:ok, pid} = :proc_lib.start_link(Counter, :init, [self(), 1])

IO.inspect(
  {:proc_lib.initial_call(pid), :proc_lib.translate_initial_call(pid), Process.info(pid, :initial_call)}
)

IO.inspect({:gen.call(pid, :add, 2), :sys.get_state(pid), :sys.replace_state(pid, &(&1 * 10))})
IO.inspect(:sys.change_code(pid, Counter, 1, 5))
:sys.suspend(pid)
IO.inspect(try(do: :gen.call(pid, :add, 1, 20), catch: (:exit, reason -> reason)))
IO.inspect(:sys.change_code(pid, Counter, 1, 5))
{:status, ^pid, module, [_, mode, _, debug, state]} = :sys.get_status(pid)
IO.inspect({module, mode, debug, state})
:sys.resume(pid)
IO.inspect(:proc_lib.stop(pid))
IO.inspect(try(do: :gen.stop(pid), catch: (:exit, reason -> reason)))

{:ok, server} = :proc_lib.start_link(Counter, :init, [self(), :server])
IO.inspect(:gen_server.call(:entered, 1))
request = :gen_server.send_request(server, 1)
IO.inspect(:gen_server.wait_response(request, 1000))
IO.inspect(:gen_server.receive_response(:gen_server.send_request(server, :never), 10))
IO.inspect(:gen_server.receive_response(:gen_server.send_request(:nobody, 1), 10))

requests =
  Enum.reduce([a: 1, b: 2], :gen_server.reqids_new(), fn {label, n}, all ->
    :gen_server.send_request(server, n, label, all)
  end)

{first, :a, requests} = :gen_server.receive_response(requests, 1000, true)

{second, :b, requests} =
  receive do: (message when elem(message, 0) != :EXIT -> :gen_server.check_response(message, requests, true))

IO.inspect({first, second, :gen_server.wait_response(requests, 0, true)})
IO.inspect(:sys.change_code(server, Counter, 1, 2))
:sys.suspend(server)

IO.inspect(
  {:sys.change_code(server, Counter, 1, 2), :sys.change_code(server, Counter, 1, :refuse),
   :sys.get_state(server)}
)

IO.inspect(:gen_server.stop(server))

{:ok, tuned} =
  GenServer.start(Counter, 0,
    hibernate_after: 10,
    debug: [:statistics],
    spawn_opt: [priority: :high, fullsweep_after: 0]
  )

IO.inspect({Process.info(tuned, :priority), :proc_lib.initial_call(tuned)})
low = Process.spawn(fn -> Process.sleep(:infinity) end, priority: :low, min_heap_size: 1000)
Process.sleep(10)
IO.inspect({Process.info(low, :priority), :proc_lib.initial_call(low), :proc_lib.translate_initial_call(low)})

IO.inspect(
  {Process.flag(:priority, :high), Process.flag(:priority, :normal),
   Process.flag(:message_queue_data, :off_heap)}
)

IO.inspect(try(do: Process.flag(:priority, :urgent), rescue: (ArgumentError -> :refused)))
IO.inspect(Task.await(Task.async(Process, :get, [:"$initial_call"])))
{:ok, agent} = Agent.start(Map, :new, [])
IO.inspect(:proc_lib.translate_initial_call(agent))
{:current_stacktrace, [{Process, :info, 2, _} | _]} = Process.info(self(), :current_stacktrace)

IO.inspect(
  {Process.info(low, :group_leader) == {:group_leader, Process.group_leader()},
   :erlang.garbage_collect(low, type: :minor)}
)

IO.inspect(:erpc.receive_response(:erpc.send_request(node(), Kernel, :+, [1, 2])))

IO.inspect(
  try(
    do: :erpc.receive_response(:erpc.send_request(node(), fn -> Process.sleep(500) end), 10),
    catch: (:error, reason -> reason)
  )
)

IO.inspect(
  {:ets.test_ms({1, 2}, [{{:"$1", 2}, [], [:"$1"]}]), :ets.test_ms({1, 3}, [{{:"$1", 2}, [], [:"$1"]}])}
)

IO.inspect(:rpc.yield(:rpc.async_call(node(), Kernel, :exit, [:gone])))
