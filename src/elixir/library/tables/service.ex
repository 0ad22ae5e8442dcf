# The small named servers behind :timer, :telemetry, :global and :pg.
defmodule :elixir_service do
  # `init` runs in the new process and returns the function with which that goes on.
  def start(name, options, init) do
    caller = self()

    {pid, ref} =
      Process.spawn(
        fn ->
          with true <- take_name(name) do
            # It serves the whole node, whoever has used it first.
            :elixir_leader.store(self(), nil)
            Process.set_label(name)
            loop = init.()
            send(caller, {:started, self()})
            loop.()
          end
        end,
        [:monitor | options]
      )

    receive do
      {:started, ^pid} ->
        Process.demonitor(ref, [:flush])
        {:ok, pid}

      {:DOWN, ^ref, _, _, reason} ->
        other = Process.whereis(name)
        if other, do: {:error, {:already_started, other}}, else: {:error, reason}
    end
  end

  defp take_name(name) do
    Process.register(self(), name)
  rescue
    ArgumentError -> false
  end

  # Starts the server on first use, and again after it was killed.
  def ensure(name, init) do
    with nil <- Process.whereis(name) do
      case start(name, [], init) do
        {:ok, pid} -> pid
        {:error, {:already_started, pid}} -> pid
        {:error, reason} -> exit(reason)
      end
    end
  end

  # The server gets `{:call, from, request}`.
  def call(server, request), do: await(ask(server, request))

  def call!(server, request) do
    case call(server, request) do
      {:ok, answer} -> answer
      {:down, reason} -> exit({reason, {:gen_server, :call, [server, request, :infinity]}})
    end
  end

  def ask(server, request) do
    ref = Process.monitor(server)

    if target = if(is_atom(server), do: Process.whereis(server), else: server),
      do: send(target, {:call, {self(), ref}, request})

    ref
  end

  def await(ref) do
    receive do
      {^ref, answer} ->
        Process.demonitor(ref, [:flush])
        {:ok, answer}

      {:DOWN, ^ref, _, _, reason} ->
        {:down, reason}
    end
  end

  def reply({pid, ref}, answer), do: send(pid, {ref, answer})
end
