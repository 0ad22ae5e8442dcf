# A simulated node is a 64-bit Linux machine, on every host.
defmodule :os do
  def type, do: {:unix, :linux}
  def getenv, do: for({name, value} <- System.get_env(), do: ~c"#{name}=#{value}")

  def getenv(name, default \\ false) when is_list(name),
    do: if(value = System.get_env(List.to_string(name)), do: String.to_charlist(value), else: default)

  def putenv(name, value), do: System.put_env(List.to_string(name), List.to_string(value)) == :ok
  def unsetenv(name), do: System.delete_env(List.to_string(name)) == :ok
end

defmodule :elixir_system do
  # What an idle BEAM with Elixir loaded uses, in bytes.
  @idle [
    processes: 14_000_000,
    atom: 500_000,
    binary: 400_000,
    code: 9_000_000,
    ets: 500_000,
    other: 16_000_000
  ]

  @idle_atoms 20_000

  def memory do
    {processes, tables} = :elixir.memory_usage()
    processes = @idle[:processes] + processes
    ets = @idle[:ets] + tables
    system = @idle[:atom] + @idle[:binary] + @idle[:code] + ets + @idle[:other]

    [total: processes + system, processes: processes, processes_used: processes, system: system] ++
      [atom: @idle[:atom], atom_used: @idle[:atom], binary: @idle[:binary], code: @idle[:code], ets: ets]
  end

  def info(:otp_release), do: String.to_charlist(System.otp_release())
  def info(:version), do: ~c"17.0"
  def info(:machine), do: ~c"BEAM"
  def info(:system_architecture), do: ~c"x86_64-pc-linux-gnu"
  def info(:system_version), do: ~c"Erlang/OTP #{info(:otp_release)} [erts-#{info(:version)}] [64-bit]\n"
  def info(:os_type), do: :os.type()
  def info(:endian), do: :little
  def info(:emu_flavor), do: :jit
  def info(:time_warp_mode), do: :multi_time_warp
  def info(item) when item in [:wordsize, {:wordsize, :internal}, {:wordsize, :external}], do: 8
  def info(item) when item in [:smp_support, :threads], do: true
  def info(item) when item in [:process_limit, :atom_limit, :port_limit], do: 1_048_576
  def info(:ets_limit), do: 8192
  def info(:process_count), do: :elixir.process_count()
  def info(:ets_count), do: length(:ets.all())
  def info(:atom_count), do: @idle_atoms + :elixir.atoms_made()
  def info(:port_count), do: 0

  def info(item)
      when item in [:schedulers, :schedulers_online, :dirty_cpu_schedulers, :dirty_cpu_schedulers_online] or
             item in [:logical_processors, :logical_processors_online, :logical_processors_available],
      do: System.schedulers()

  def info(item), do: :elixir.unsupported("the system information #{inspect(item)}")

  def statistics(:wall_clock) do
    now = :os.perf_counter(:millisecond)
    before = :elixir_process.setting(:wall_clock, 0)
    :elixir_process.put_setting(:wall_clock, now)
    {now, now - before}
  end

  # A simulated node never collects garbage.
  def statistics(:garbage_collection), do: {0, 0, 0}
  def statistics(item), do: :elixir.unsupported("the statistic #{inspect(item)}")
end
