Logger.configure(level: :none)
Process.flag(:trap_exit, true)

defmodule Door do
  @behaviour :gen_statem
  def callback_mode, do: [:state_functions, :state_enter]
  def init(code), do: {:ok, :locked, %{code: code, typed: []}, {:next_event, :internal, :hello}}

  def locked(:enter, old, data), do: say({:locked, :from, old}, {:keep_state, %{data | typed: []}})
  def locked(:internal, event, _), do: say({:internal, event}, :keep_state_and_data)

  def locked(:cast, {:digit, n}, %{code: code, typed: typed} = data) do
    if typed ++ [n] == code,
      do: {:next_state, :open, data},
      else: {:keep_state, %{data | typed: typed ++ [n]}, 60}
  end

  def locked(:timeout, content, _), do: say({:too_slow, content}, :repeat_state_and_data)
  def locked(:cast, :walk, _), do: {:keep_state_and_data, :postpone}
  def locked({:call, from}, :where, _), do: {:keep_state_and_data, [{:reply, from, :locked}]}

  def locked({:call, from}, :quit, data),
    do: {:stop_and_reply, :normal, {:reply, from, :bye}, %{data | code: nil}}

  def open(:enter, old, _),
    do: say({:open, :from, old}, {:keep_state_and_data, [{:state_timeout, 60, :lock}]})

  def open(:cast, :walk, _), do: say(:walked, :keep_state_and_data)
  def open(:state_timeout, :lock, data), do: {:next_state, :locked, data}
  def open({:call, _}, :where, _), do: {:keep_state_and_data, [postpone: true]}

  def terminate(reason, state, data), do: IO.inspect({:terminate, reason, state, data.code})
  def code_change(_old, state, data, code), do: {:ok, state, %{data | code: code}}
  defp say(what, result), do: IO.inspect(what) && result
end

{:ok, door} = :gen_statem.start_link({:local, :door}, Door, [1, 2], [])
{:error, {:already_started, ^door}} = :gen_statem.start_link({:local, :door}, Door, [], [])
:gen_statem.cast(:door, :walk)
:gen_statem.cast(:door, {:digit, 1})
Process.sleep(200)
{:status, ^door, kind, [_, _, _, _, [header: header, data: facts, data: shown]]} = :sys.get_status(door)
IO.inspect({kind, header, List.keydelete(facts, ~c"Parent", 0), shown})
for n <- [1, 2], do: :gen_statem.cast(door, {:digit, n})
IO.inspect(:gen_statem.call(door, :where))
:sys.suspend(door)
IO.inspect(:sys.change_code(door, Door, 1, [7]))
:sys.resume(door)
IO.inspect(:sys.replace_state(door, fn {state, data} -> {state, Map.delete(data, :none)} end))
IO.inspect(:proc_lib.translate_initial_call(door))
IO.inspect(:gen_statem.receive_response(:gen_statem.send_request(door, :where)))
IO.inspect(GenServer.call(door, :quit))
receive do: ({:EXIT, ^door, reason} -> IO.inspect(reason))

defmodule Puppet do
  def callback_mode, do: :handle_event_function
  def init(fun), do: fun.()
  def handle_event(:cast, fun, _state, _data) when is_function(fun), do: fun.()

  def handle_event(type, content, state, owner),
    do: send(owner, {:seen, type, content, state}) && :keep_state_and_data

  def terminate(reason, state, owner), do: is_pid(owner) && send(owner, {:seen, :terminate, reason, state})

  def enter(owner) do
    :proc_lib.init_ack({:ok, self()})
    :gen_statem.enter_loop(Puppet, [], {:any, "term"}, owner, [{:timeout, 0, :entered}])
    IO.puts("never")
  end

  # The simulator's report lacks OTP's own stack frames.
  def report(_level, message, _time, _metadata) do
    for line <- String.split(to_string(message), "\n"), not (line =~ ~r/^ /), do: [line, ?\n]
  end

  def seen(time) do
    receive do
      {:seen, type, content, state} -> [{type, content, state} | seen(time)]
      {:EXIT, _, {reason, stack}} when is_list(stack) -> [{:exit, reason, :stack}]
      {:EXIT, _, reason} -> [{:exit, reason}]
    after
      time -> []
    end
  end
end

me = self()
soon = fn -> System.monotonic_time(:millisecond) + 20 end

for steps <- [
      [
        fn ->
          {:keep_state_and_data, [{{:timeout, :a}, 60, 1}, {{:timeout, :b}, 20, 2}, {:state_timeout, 40, 3}]}
        end
      ],
      [
        fn -> {:keep_state_and_data, [{{:timeout, :a}, 40, 1}, {:state_timeout, 20, 3}]} end,
        fn -> {:next_state, :b, me} end
      ],
      [
        fn -> {:keep_state_and_data, {{:timeout, :a}, 40, 1}} end,
        fn -> {:keep_state_and_data, {{:timeout, :a}, :update, 2}} end
      ],
      [
        fn -> {:keep_state_and_data, [{:state_timeout, 40, 1}, 40]} end,
        fn -> {:keep_state_and_data, {:state_timeout, :infinity, 1}} end
      ],
      [fn -> {:keep_state_and_data, [{:state_timeout, soon.(), :abs, abs: true}, :hibernate]} end],
      [
        fn ->
          throw(
            {:next_state, 1.0, me,
             [{:state_timeout, 0, 3}, {:next_event, :info, 1}, {:next_event, :internal, 2}]}
          )
        end
      ],
      [fn -> raise "boom" end],
      [fn -> exit(:gone) end],
      [fn -> :what end],
      [fn -> {:next_state, :b, me, [{:timeout, -1, :x}]} end],
      [fn -> {:stop, {:shutdown, :done}} end],
      [fn -> :stop end]
    ] do
  {:ok, pid} = :gen_statem.start_link(Puppet, fn -> {:ok, :a, me} end, [])
  for step <- steps, do: :gen_statem.cast(pid, step)
  IO.inspect(Puppet.seen(100))
end

for init <- [
      fn -> :ignore end,
      fn -> {:stop, :no} end,
      fn -> {:error, :no} end,
      fn -> :what end,
      fn -> exit(:no) end,
      fn -> :erlang.error(:no) end
    ],
    do: IO.inspect(:gen_statem.start(Puppet, init, []))

{:ok, pid} = :proc_lib.start_link(Puppet, :enter, [me])
IO.inspect(Puppet.seen(30))
IO.inspect(:gen_statem.stop(pid))
IO.inspect(Puppet.seen(30))
IO.inspect(try(do: :gen_statem.call(:nobody, :hi), catch: (:exit, reason -> reason)))

child = %{
  id: :puppet,
  start:
    {:gen_statem, :start_link,
     [
       Puppet,
       fn ->
         Process.flag(:trap_exit, true)
         {:ok, :a, me}
       end,
       []
     ]}
}

{:ok, supervisor} = Supervisor.start_link([child], strategy: :one_for_one)
[{:puppet, first, :worker, modules}] = Supervisor.which_children(supervisor)
:gen_statem.cast(first, fn -> exit(:crash) end)
IO.inspect({modules, Puppet.seen(50)})
Supervisor.stop(supervisor)
IO.inspect(Puppet.seen(50))

Logger.configure(level: :debug)

:logger.update_handler_config(
  :default,
  :formatter,
  Logger.Formatter.new(format: {Puppet, :report}, colors: [enabled: false])
)

{:ok, loud} = :gen_statem.start_link({:local, :loud}, Puppet, fn -> {:ok, :a, :user} end, [])
:gen_statem.stop(loud, :broken, 1000)
Logger.flush()
