# What a project's own tasks and their tests use. Mix's built-in tasks do not exist here.
defmodule Mix.Task do
  @callback run([binary]) :: any

  # Their work is done before a node starts.
  @done ~w(compile loadpaths loadconfig app.config)

  defmacro __using__(_options) do
    quote do
      @behaviour Mix.Task
      for name <- [:shortdoc, :recursive, :requirements],
          do: Module.register_attribute(__MODULE__, name, persist: true)
    end
  end

  def task_name(module),
    do: module |> Module.split() |> Enum.drop(2) |> Enum.map_join(".", &Macro.underscore/1)

  def shortdoc(module), do: List.first(module.__info__(:attributes)[:shortdoc] || [])
  def requirements(module), do: module.__info__(:attributes)[:requirements] || []

  def get(task) do
    module =
      Module.concat([Mix.Tasks | task |> to_string() |> String.split(".") |> Enum.map(&Macro.camelize/1)])

    if Code.ensure_loaded?(module) and function_exported?(module, :run, 1), do: module
  end

  def run(task, args \\ []) do
    task = to_string(task)

    if task in @done or task in ran() do
      :noop
    else
      :elixir_process.put_setting({Mix, :ran}, [task | ran()])
      perform(task, args)
    end
  end

  defp perform("app.start", _args) do
    {:ok, _} = Application.ensure_all_started(List.wrap(Mix.Project.config()[:app]))
    :ok
  end

  defp perform(task, args) do
    module = get(task) || :elixir.unsupported("the Mix task #{task}")
    for line <- requirements(module), [name | words] = String.split(line), do: run(name, words)
    module.run(args)
  end

  def rerun(task, args \\ []), do: reenable(task) && run(task, args)
  def reenable(task), do: :elixir_process.put_setting({Mix, :ran}, ran() -- [to_string(task)])
  def clear, do: :elixir_process.put_setting({Mix, :ran}, [])

  defp ran, do: :elixir_process.setting({Mix, :ran}, [])
end

defmodule Mix.Task.Compiler do
  @callback run([binary]) :: any
  defmacro __using__(_options), do: quote(do: @behaviour(Mix.Task.Compiler))
end

defmodule Mix.Error do
  defexception [:message, mix: 1]
end

defmodule Mix.Shell.IO do
  def info(message), do: IO.puts(IO.ANSI.format(message, false))
  def error(message), do: IO.puts(:stderr, IO.ANSI.format(message, false))
  def print_app, do: :ok
end

defmodule Mix.Shell.Quiet do
  def info(_message), do: :ok
  def error(message), do: Mix.Shell.IO.error(message)
  def print_app, do: :ok
end

defmodule Mix.Shell.Process do
  def info(message), do: tell(:info, IO.ANSI.format(message, false))
  def error(message), do: tell(:error, IO.ANSI.format(message, false))
  def prompt(message), do: ask(:prompt, message, "prompt/1")
  def yes?(message, _options \\ []), do: ask(:yes?, message, "yes?/2")
  def print_app, do: :ok

  def flush(callback \\ & &1) do
    receive do
      {kind, _, _} = message when kind in [:mix_shell, :mix_shell_input] ->
        callback.(message)
        flush(callback)
    after
      0 -> :done
    end
  end

  defp tell(kind, message) do
    send(self(), {:mix_shell, kind, [IO.chardata_to_string(message)]})
    :ok
  end

  defp ask(kind, message, function) do
    tell(kind, message)

    receive do
      {:mix_shell_input, ^kind, answer} -> answer
    after
      0 -> raise "no shell process input given for #{function}"
    end
  end
end
