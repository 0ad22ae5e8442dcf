# `Mix.install/2` fetches nothing and checks no version. It applies `:config` and `:system_env`, starts the built-in
# packages, and names the others in a warning.
# @difference Mix projects

defmodule :elixir_mix_install do
  @applications [:telemetry, :telemetry_poller, :fuse, :poolboy]
  @built_in @applications ++ [:global_flags, :kino]

  def install(dependencies, options \\ []) when is_list(dependencies) and is_list(options) do
    if options[:config_path], do: :elixir.unsupported("the option :config_path of Mix.install/2")
    names = dependencies |> Enum.map(&name_of/1) |> Enum.uniq()
    Application.put_all_env(options[:config] || [], persistent: true)
    for {name, value} <- options[:system_env] || [], do: System.put_env(to_string(name), value)

    if Keyword.get(options, :start_applications, true),
      do: {:ok, _} = Application.ensure_all_started(Enum.filter(names, &(&1 in @applications)))

    warn_of(names -- @built_in)
  end

  defp name_of(name) when is_atom(name), do: name
  defp name_of({name, _}) when is_atom(name), do: name
  defp name_of({name, _, _}) when is_atom(name), do: name
  defp name_of(other), do: Mix.raise("Dependency specified in the wrong format: #{inspect(other)}")

  defp warn_of([]), do: :ok

  defp warn_of(names),
    do: IO.puts(:stderr, "warning: skipped the packages that are not built in: #{Enum.join(names, ", ")}")
end
