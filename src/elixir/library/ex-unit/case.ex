# Of the built-in tags, `skip`, `timeout`, `capture_log` and `tmp_dir` have their effect. `parameterize`
# works, and `async` changes nothing.
# @difference ExUnit

# A test module has `__ex_unit__/0`, which lists its tests and the names of its setup functions.
defmodule ExUnit.Case do
  defmacro __using__(options) do
    quote do
      if ExUnit.Case.__open__(__MODULE__, unquote(options)), do: @before_compile(ExUnit.Case)
      import ExUnit.Assertions
      import ExUnit.Callbacks
      import ExUnit.Case, only: [describe: 2, test: 1, test: 2, test: 3]
      import ExUnit.DocTest
    end
  end

  # False when the module has already used `ExUnit.Case`, as it does through two templates.
  def __open__(module, options) do
    earlier = Module.get_attribute(module, :ex_unit_options)
    Module.put_attribute(module, :ex_unit_options, Keyword.merge(earlier || [], options))

    for name <- [:tag, :describetag, :moduletag, :ex_unit_tests, :ex_unit_setups] do
      if earlier == nil and Module.get_attribute(module, name),
        do: raise(~s(you must set @#{name} after the call to "use ExUnit.Case"))

      Module.register_attribute(module, name, accumulate: true)
    end

    earlier == nil
  end

  defmacro __before_compile__(env) do
    options = Module.get_attribute(env.module, :ex_unit_options)
    shared = %{module: env.module, async: options[:async] || false, test_group: options[:group]}

    parameters = options[:parameterize] || [%{}]

    if not (is_list(parameters) and Enum.all?(parameters, &is_map/1)),
      do: raise(ArgumentError, ":parameterize must be a list of maps, got: #{inspect(parameters)}")

    tests = if options[:register] == false, do: [], else: Module.get_attribute(env.module, :ex_unit_tests)
    types = for %{test_type: type} <- tests, uniq: true, do: {type, ExUnit.plural_rule(Atom.to_string(type))}

    description = %{
      module: env.module,
      plurals: Enum.reject(types, fn {type, plural} -> plural == "#{type}s" end),
      tags: Map.merge(tags(env.module, :moduletag), shared),
      parameters: parameters,
      tests: Enum.reverse(tests),
      setups: Enum.reverse(Module.get_attribute(env.module, :ex_unit_setups))
    }

    quote do: def(__ex_unit__, do: unquote(Macro.escape(description)))
  end

  defmacro test(name) do
    body = quote do: ExUnit.Assertions.flunk("Not implemented")
    __define__(:test, name, quote(do: _), [do: body], [:not_implemented], __CALLER__)
  end

  defmacro test(name, context \\ quote(do: _), blocks),
    do: __define__(:test, name, context, blocks, [], __CALLER__)

  def __define__(type, name, context, blocks, tags, %{file: file, line: line}) do
    quote do
      name =
        ExUnit.Case.register_test(
          __MODULE__,
          unquote(file),
          unquote(line),
          unquote(type),
          unquote(name),
          unquote(tags)
        )

      def unquote({{:unquote, [], [quote(do: name)]}, [], [context]}), unquote(blocks)
    end
  end

  def register_test(%{module: module, file: file, line: line}, type, text, extra),
    do: register_test(module, file, line, type, text, extra)

  def register_test(module, file, line, type, text, extra) do
    Module.get_attribute(module, :ex_unit_options) ||
      raise ~s(cannot define #{type}. Please make sure you have invoked "use ExUnit.Case" in the current module)

    {describe, describe_line} = Module.get_attribute(module, :ex_unit_describe) || {nil, nil}
    name = String.to_atom(Enum.join(Enum.reject([type, describe, text], &is_nil/1), " "))

    if Module.defines?(module, {name, 1}),
      do: raise(ExUnit.DuplicateTestError, ~s("#{name}" is already defined in #{inspect(module)}))

    registered = Map.new(registered(module), fn {key, _scope} -> {key, Module.get_attribute(module, key)} end)
    file = :elixir_file.in_project(file)
    own = %{file: file, line: line, describe: describe, describe_line: describe_line, registered: registered}

    tags =
      [tags(module, :moduletag), tags(module, :describetag), tags(module, :tag), normalized(extra), own]
      |> Enum.reduce(&Map.merge(&2, &1))
      |> Map.merge(%{test: name, test_type: type})

    for key <- [:tag | for({key, :test} <- registered(module), do: key)], do: Module.delete_attribute(module, key)
    Module.put_attribute(module, :ex_unit_tests, tags)
    name
  end

  def get_last_registered_test(%{module: module}), do: get_last_registered_test(module)

  def get_last_registered_test(module) when is_atom(module) do
    with %{} = tags <- List.first(Module.get_attribute(module, :ex_unit_tests) || []),
         do: %ExUnit.Test{name: tags.test, case: module, module: module, tags: Map.delete(tags, :test)}
  end

  def register_attribute(env, name, options \\ []), do: register(env, name, :test, options)
  def register_describe_attribute(env, name, options \\ []), do: register(env, name, :describe, options)
  def register_module_attribute(env, name, options \\ []), do: register(env, name, :module, options)

  # `scope` says when the attribute is cleared.
  defp register(%{module: module}, name, scope, options), do: register(module, name, scope, options)

  defp register(module, name, scope, options) when is_atom(module) and is_atom(name) and is_list(options) do
    if Keyword.get(registered(module), name, scope) != scope,
      do: raise(ArgumentError, "cannot register attribute #{inspect(name)} multiple times")

    if Module.get_attribute(module, name) not in [nil, []],
      do: raise("you must set @#{name} after it has been registered")

    Module.register_attribute(module, name, options)
    Module.put_attribute(module, :ex_unit_registered, Keyword.put(registered(module), name, scope))
  end

  defp registered(module), do: Module.get_attribute(module, :ex_unit_registered) || []

  defp tags(module, attribute),
    do: module |> Module.get_attribute(attribute) |> Enum.reverse() |> normalized()

  defp normalized(tags),
    do: Map.new(List.flatten(tags), fn tag -> if is_atom(tag), do: {tag, true}, else: tag end)

  defmacro describe(text, do: body) do
    quote do
      ExUnit.Case.__describe__(__MODULE__, unquote(text), unquote(__CALLER__.line))
      if true, do: unquote(body)
      ExUnit.Case.__end_describe__(__MODULE__)
    end
  end

  def __end_describe__(module) do
    for key <- [:ex_unit_describe, :describetag | for({key, :describe} <- registered(module), do: key)],
        do: Module.delete_attribute(module, key)
  end

  def __describe__(module, text, line) do
    used = Module.get_attribute(module, :ex_unit_describes, [])

    cond do
      Module.get_attribute(module, :ex_unit_describe) ->
        raise ~s(cannot call "describe" inside another "describe")

      not is_binary(text) ->
        raise ArgumentError, "describe name must be a string, got: #{inspect(text)}"

      text in used ->
        raise ExUnit.DuplicateDescribeError,
              "describe #{inspect(text)} is already defined in #{inspect(module)}"

      true ->
        Module.put_attribute(module, :ex_unit_describes, [text | used])
        Module.put_attribute(module, :ex_unit_describe, {text, line})
    end
  end
end

defmodule ExUnit.DuplicateTestError do
  defexception [:message]
end

defmodule ExUnit.DuplicateDescribeError do
  defexception [:message]
end

defmodule ExUnit.CaseTemplate do
  defmacro __using__(_options) do
    quote do
      Module.register_attribute(__MODULE__, :ex_unit_setups, accumulate: true)
      @before_compile ExUnit.CaseTemplate
      import ExUnit.Assertions
      import ExUnit.Callbacks
      import ExUnit.CaseTemplate, only: [using: 1, using: 2]

      defmacro __using__(options), do: ExUnit.CaseTemplate.__proxy__(__MODULE__, options)
      defoverridable __using__: 1
    end
  end

  defmacro __before_compile__(env) do
    setups = Enum.reverse(Module.get_attribute(env.module, :ex_unit_setups))
    quote do: def(__ex_unit_setups__, do: unquote(Macro.escape(setups)))
  end

  def __proxy__(template, options) do
    quote do
      use ExUnit.Case, unquote(options)

      for setup <- unquote(template).__ex_unit_setups__(),
          do: Module.put_attribute(__MODULE__, :ex_unit_setups, setup)
    end
  end

  defmacro using(variable \\ quote(do: _), do: body) do
    quote do
      defmacro __using__(options) do
        unquote(variable) = options
        {:__block__, [], [ExUnit.CaseTemplate.__proxy__(__MODULE__, options), unquote(body)]}
      end
    end
  end
end

defmodule ExUnit.Callbacks do
  defmacro setup(block), do: callbacks(:setup, block)
  defmacro setup(context, blocks), do: callback(:setup, context, blocks)
  defmacro setup_all(block), do: callbacks(:setup_all, block)
  defmacro setup_all(context, blocks), do: callback(:setup_all, context, blocks)

  defp callbacks(kind, [{:do, _} | _] = blocks), do: callback(kind, quote(do: _), blocks)

  # A named function may be private or imported, so a public one calls it.
  defp callbacks(kind, names) do
    context = Macro.var(:context, nil)
    call = {:unquote, [], [quote(do: ExUnit.Callbacks.__call__(named, unquote(Macro.escape(context))))]}
    quote do: for(named <- List.wrap(unquote(names)), do: unquote(callback(kind, context, do: call)))
  end

  def __call__({module, name}, context), do: {{:., [], [module, name]}, [], [context]}
  def __call__(name, context) when is_atom(name), do: {name, [], [context]}

  defp callback(kind, context, blocks) do
    quote do
      name = ExUnit.Callbacks.__register__(__MODULE__, unquote(kind))
      def unquote({{:unquote, [], [quote(do: name)]}, [], [context]}), unquote(blocks)
    end
  end

  def __register__(module, kind) do
    {describe, _line} = Module.get_attribute(module, :ex_unit_describe) || {nil, nil}

    if describe && kind == :setup_all,
      do:
        raise(
          "cannot invoke setup_all/1-2 inside describe as setup_all/1-2 always applies to all tests in a module"
        )

    name = :"__ex_unit_#{kind}_#{length(Module.get_attribute(module, :ex_unit_setups))}"
    Module.put_attribute(module, :ex_unit_setups, {kind, describe, module, name})
    name
  end

  # The first callback of a test with the tag `:tmp_dir`.
  def __tmp_dir__(%{tmp_dir: name, module: module, test: test}) when name == true or is_binary(name) do
    test = Atom.to_string(test)
    hash = {module, test} |> :erlang.phash2(0x100000000) |> Integer.to_string(16) |> String.pad_leading(8, "0")
    escape = &String.replace(&1, ~r"[ \[\]~#%&*{}\\:<>?/+|\"]", "-")
    own = ["tmp", escape.(inspect(module)), "#{escape.(test)}-#{String.downcase(hash)}"]
    path = Path.expand(Path.join(if name == true, do: own, else: own ++ [name]))
    File.rm_rf!(path)
    File.mkdir_p!(path)
    %{tmp_dir: path}
  end

  def __tmp_dir__(%{tmp_dir: other}),
    do: raise(ArgumentError, "expected :tmp_dir to be a boolean or a string, got: #{inspect(other)}")

  def on_exit(name \\ make_ref(), callback) when is_function(callback, 0) do
    owned = owned("on_exit/2 callback")

    :elixir_test.put_owned(self(), %{owned | on_exit: List.keystore(owned.on_exit, name, 0, {name, callback})})
  end

  defp owned(what),
    do:
      :elixir_test.owned(self()) || raise(ArgumentError, "#{what} can only be invoked from the test process")

  def start_supervised(child, options \\ []),
    do: Supervisor.start_child(supervisor(), Supervisor.child_spec(child, options))

  def __supervisor__, do: supervisor()

  defp supervisor do
    owned = owned("start_supervised/2")

    with nil <- owned.supervisor do
      {:ok, pid} = Supervisor.start_link([], strategy: :one_for_one, max_restarts: 1_000_000, max_seconds: 1)
      :elixir_test.put_owned(self(), %{owned | supervisor: pid})
      pid
    end
  end

  def start_supervised!(child, options \\ []) do
    stacktrace = :elixir.stacktrace()

    case start_supervised(child, options) do
      {:ok, pid} ->
        pid

      {:ok, pid, _info} ->
        pid

      {:error, reason} ->
        reraise "failed to start child with the spec #{inspect(child)}.\nReason: #{cause(reason)}", stacktrace
    end
  end

  defp cause({{:EXIT, reason}, child}) when elem(child, 0) == :child, do: Exception.format_exit(reason)
  defp cause({reason, child}) when elem(child, 0) == :child, do: Exception.format_exit(reason)
  defp cause(reason), do: Exception.format_exit(reason)

  def start_link_supervised!(child, options \\ []) do
    pid = start_supervised!(child, options)
    Process.link(pid)
    pid
  end

  def stop_supervised(id) do
    with supervisor when supervisor != nil <- owned("stop_supervised/1").supervisor,
         {_, pid, _, _} <- List.keyfind(Supervisor.which_children(supervisor), id, 0) do
      if is_pid(pid), do: Process.unlink(pid)

      with :ok <- Supervisor.terminate_child(supervisor, id) do
        Supervisor.delete_child(supervisor, id)
        :ok
      end
    else
      nil -> {:error, :not_found}
    end
  end

  def stop_supervised!(id) do
    with {:error, :not_found} <- stop_supervised(id),
         do: raise("could not stop child ID #{inspect(id)} because it was not found")
  end
end
