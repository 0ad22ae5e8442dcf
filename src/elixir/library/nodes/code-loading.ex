# Every node has all compiled modules of the project, so the code path and the boot server only keep what they are given.
# A module's object code is empty.
# @difference Compilation

defmodule :code do
  def get_path, do: :elixir_process.setting(:code_path, [~c"."])
  def set_path(folders) when is_list(folders), do: put_path(folders) == :ok
  def add_path(folder), do: add_pathz(folder)
  def add_patha(folder), do: add_pathsa([folder]) == :ok
  def add_pathz(folder), do: add_pathsz([folder]) == :ok
  def add_paths(folders), do: add_pathsz(folders)
  def add_pathsa(folders), do: put_path(Enum.reverse(folders, get_path()))
  def add_pathsz(folders), do: put_path(get_path() ++ folders)
  def ensure_loaded(module), do: Code.ensure_loaded(module)
  def which(module), do: if(Code.ensure_loaded?(module), do: ~c"#{module}.beam", else: :non_existing)
  def is_loaded(module), do: Code.loaded?(module) and {:file, which(module)}
  def module_status(module) when is_atom(module), do: if(Code.loaded?(module), do: :loaded, else: :not_loaded)
  def get_object_code(module), do: if(Code.loaded?(module), do: {module, "", which(module)}, else: :error)

  def load_binary(module, _file, code) do
    :elixir_host.load_module(module)
    if(code == "" and Code.loaded?(module), do: {:module, module}, else: :elixir.unsupported("loading bytecode"))
  end

  defp put_path(folders), do: :elixir_process.put_setting(:code_path, Enum.uniq(folders))
end

defmodule :erl_boot_server do
  def start(hosts) when is_list(hosts), do: :elixir_service.start(:boot_server, [], fn -> init(hosts) end)
  def start_link(hosts) when is_list(hosts), do: :elixir_service.start(:boot_server, [:link], fn -> init(hosts) end)
  def add_slave(host), do: :elixir_process.put_setting(:boot_hosts, Enum.uniq([entry(host) | which_slaves()]))
  def which_slaves, do: :elixir_process.setting(:boot_hosts, [])

  defp init(hosts) do
    Enum.each(hosts, &add_slave/1)
    fn -> Process.sleep(:infinity) end
  end

  defp entry(host), do: {{255, 255, 255, 255}, if(is_tuple(host), do: host, else: {127, 0, 0, 1})}
end
