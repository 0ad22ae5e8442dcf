defmodule Mix do
  def env, do: :elixir_process.setting({Mix, :env}, nil) || raise("Mix.env/0 needs a project")
  def target, do: :host
end

defmodule Mix.Project do
  defmacro __using__(_options) do
    :elixir_process.put_setting({Mix, :module}, __CALLER__.module)
    nil
  end

  def config, do: :elixir_process.setting({Mix, :config}, [])
end

defmodule Mix.Config do
  defmacro __using__(_options), do: quote(do: import(:elixir_config))
end

# `Config`, as configuration files see it.
defmodule :elixir_config do
  def config(app, options) when is_atom(app) and is_list(options) do
    if not Keyword.keyword?(options),
      do: raise(ArgumentError, "config/2 expected a keyword list, got: #{inspect(options)}")

    :elixir_process.put_setting(:config, merge(:elixir_process.setting(:config, []), [{app, options}]))
  end

  def config(app, key, options) when is_atom(app) and is_atom(key), do: config(app, [{key, options}])

  def config_env, do: Mix.env()
  def config_target, do: Mix.target()
  def read_config(app) when is_atom(app), do: :elixir_process.setting(:config, [])[app]

  def import_config(file) do
    case :elixir_process.setting(:import_config, nil) do
      nil -> raise "import_config/1 is not enabled for this configuration file"
      import -> import.(file)
    end
  end

  defp merge(old, new) do
    if Keyword.keyword?(old) and Keyword.keyword?(new),
      do: Keyword.merge(old, new, fn _key, old, new -> merge(old, new) end),
      else: new
  end
end

# What project/mix.ts calls while it compiles a project, and `load/4`, which a node calls.
defmodule :elixir_project do
  @available [:kernel, :stdlib, :elixir, :logger, :crypto, :runtime_tools, :telemetry]

  def begin(env), do: :elixir_process.put_setting({Mix, :env}, env)
  def import_with(fun), do: :elixir_process.put_setting(:import_config, fun)

  # Of the mix.exs that was evaluated last.
  def describe do
    module = :elixir_process.setting({Mix, :module}, nil) || raise("no module has use Mix.Project")
    :elixir_process.put_setting({Mix, :module}, nil)
    project = module.project()
    :elixir_process.put_setting({Mix, :config}, project)
    application = if function_exported?(module, :application, 0), do: module.application(), else: []
    umbrella = project[:apps_path]
    app = if umbrella, do: nil, else: project[:app] || raise("project/0 must return the name of its :app")
    deps = for dep <- project[:deps] || [], needed?(dep), do: elem(dep, 0)
    extra = for name <- application[:extra_applications] || [], is_atom(name), do: name
    needs = application[:applications] || extra ++ deps

    spec =
      Keyword.take(application, [:mod, :env, :registered]) ++
        [
          description: to_charlist(project[:description] || app),
          vsn: to_charlist(project[:version] || ""),
          applications: Enum.uniq([:kernel, :stdlib, :elixir] ++ needs)
        ]

    paths = if umbrella, do: [], else: project[:elixirc_paths] || ["lib"]
    {app, spec, paths, umbrella, project[:config_path] || "config/config.exs", needs -- @available}
  end

  defp needed?(dep) do
    options = with last when not is_list(last) <- elem(dep, tuple_size(dep) - 1), do: []
    Mix.env() in List.wrap(options[:only] || Mix.env()) and options[:runtime] != false and !options[:optional]
  end

  # Returns the settings that each node begins with.
  def end_config do
    apply_config()
    for key <- [{Mix, :env}, {Mix, :config}, :config], do: {key, :elixir_process.setting(key, [])}
  end

  def load(settings, runtime_configs, applications, scripts) do
    for {key, value} <- settings, do: :elixir_process.put_setting(key, value)
    apply_config()

    for {app, spec, modules, missing} <- applications do
      spec = Keyword.update!(spec, :applications, &(&1 -- missing))
      :application.load({:application, app, [modules: modules] ++ spec})
    end

    for configure <- runtime_configs do
      configure.()
      apply_config()
    end

    Enum.each(Application.get_all_env(:logger), &configure_logger/1)
    # Under `mabeam test` the applications start here, before test_helper.exs.
    :elixir_process.setting(:before_scripts, fn -> :ok end).()
    Enum.each(scripts, & &1.())
  end

  defp apply_config, do: Application.put_all_env(:elixir_process.setting(:config, []))

  defp configure_logger({:level, level}), do: Logger.configure(level: level)
  defp configure_logger({:default_handler, false}), do: Logger.remove_backend(:console)
  defp configure_logger({:backends, []}), do: Logger.remove_backend(:console)

  defp configure_logger({key, options}) when key in [:console, :default_formatter, :default_handler] do
    options = for {name, value} <- options, applies?(name, value), do: {name, value}
    if Logger.__handler__(), do: Logger.configure_backend(:console, options)
  end

  defp configure_logger(_other), do: :ok

  # The other options concern colours, files and overload protection.
  defp applies?(:format, template), do: is_binary(template)
  defp applies?(:metadata, keys), do: is_list(keys)
  defp applies?(name, _value), do: name in [:level, :truncate]
end
