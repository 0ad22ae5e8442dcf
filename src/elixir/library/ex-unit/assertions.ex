defmodule ExUnit.AssertionError do
  @no_value :ex_unit_no_meaningful_value

  defexception left: @no_value,
               right: @no_value,
               message: @no_value,
               expr: @no_value,
               args: @no_value,
               doctest: @no_value,
               context: :==

  def no_value, do: @no_value
  def message(error), do: "\n\n" <> :elixir_test_report.assertion(error)
end

defmodule ExUnit.Assertions do
  defmacro assert(assertion), do: :elixir_assertion.expand(:assert, assertion, __CALLER__)
  defmacro refute(assertion), do: :elixir_assertion.expand(:refute, assertion, __CALLER__)

  def assert(value, message) when is_binary(message), do: assert(value, message: message)

  def assert(value, options) when is_list(options),
    do: if(value, do: true, else: raise(ExUnit.AssertionError, options))

  def refute(value, message), do: not assert(!value, message)

  def flunk(message \\ "Flunked!") when is_binary(message), do: assert(false, message)

  defmacro assert_receive(pattern, timeout \\ nil, message \\ nil),
    do: :elixir_assertion.expect(:assert_receive, pattern, timeout, message)

  defmacro assert_received(pattern, message \\ nil),
    do: :elixir_assertion.expect(:assert_received, pattern, 0, message)

  defmacro refute_receive(pattern, timeout \\ nil, message \\ nil),
    do: :elixir_assertion.reject(pattern, timeout, message)

  defmacro refute_received(pattern, message \\ nil), do: :elixir_assertion.reject(pattern, 0, message)

  defmacro catch_throw(expression), do: :elixir_assertion.catching(:throw, expression)
  defmacro catch_exit(expression), do: :elixir_assertion.catching(:exit, expression)
  defmacro catch_error(expression), do: :elixir_assertion.catching(:error, expression)

  # A stack trace has only the line that ran last, so a failure gets the one from before `fun` ran.
  def assert_raise(exception, expected, fun) when is_function(fun) do
    stacktrace = :elixir.stacktrace()
    error = assert_raise(exception, fun)
    actual = Exception.message(error)
    matches? = if is_binary(expected), do: actual == expected, else: actual =~ expected
    texts = "expected:\n  #{inspect(expected)}\nactual:\n  #{inspect(actual)}"
    if matches?, do: error, else: fail("Wrong message for #{inspect(exception)}\n#{texts}", stacktrace)
  end

  def assert_raise(exception, fun) when is_function(fun) do
    stacktrace = :elixir.stacktrace()
    expectation = "Expected exception #{inspect(exception)} but"

    try do
      fun.()
    rescue
      error ->
        case error do
          %^exception{} ->
            error

          %ExUnit.AssertionError{} ->
            reraise error, __STACKTRACE__

          %other{} ->
            fail(
              "#{expectation} got #{inspect(other)} (#{Exception.message(error)})",
              Enum.uniq(__STACKTRACE__ ++ stacktrace)
            )
        end
    else
      _ -> fail("#{expectation} nothing was raised", stacktrace)
    end
  end

  defp fail(message, stacktrace), do: reraise(ExUnit.AssertionError, [message: message], stacktrace)

  def assert_in_delta(left, right, delta, message \\ nil) do
    if delta < 0, do: raise(ArgumentError, "delta must always be a positive number, got: #{inspect(delta)}")
    assert(abs(left - right) <= delta, message || difference(left, right, "less than or equal to", delta))
  end

  def refute_in_delta(left, right, delta, message \\ nil) do
    text = difference(left, right, "more than", delta)
    refute(abs(left - right) < delta, if(message, do: "#{message} (#{text})", else: text))
  end

  defp difference(left, right, relation, delta) do
    "Expected the difference between #{inspect(left)} and #{inspect(right)} (#{inspect(abs(left - right))}) " <>
      "to be #{relation} #{inspect(delta)}"
  end
end

# The code that the assertion macros generate, and the functions that it calls.
defmodule :elixir_assertion do
  def expand(:assert, {:=, _, [pattern, value]} = assertion, _env) do
    code = code(:assert, assertion)

    quote do
      right = unquote(value)

      case right do
        unquote(pattern) -> :elixir_assertion.truthy(:assert, right, unquote(code), [])
        _ -> unquote(mismatch("match (=) failed", pattern, quote(do: right), code))
      end

      unquote(pattern) = right
    end
  end

  def expand(kind, {:match?, _, [pattern, value]} = assertion, _env) do
    verdict = if kind == :assert, do: "failed", else: "succeeded, but should have failed"

    quote do
      right = unquote(value)

      if match?(unquote(pattern), right) == unquote(kind == :assert),
        do: unquote(kind == :assert),
        else:
          unquote(mismatch("match (match?) " <> verdict, pattern, quote(do: right), code(kind, assertion)))
    end
  end

  def expand(kind, {operator, meta, [left, right]} = assertion, _env)
      when operator in [:==, :===, :!=, :!==, :<, :>, :<=, :>=, :=~, :in] do
    quote do
      left = unquote(left)
      right = unquote(right)
      result = unquote({operator, meta, [quote(do: left), quote(do: right)]})

      :elixir_assertion.compared(
        unquote(kind),
        unquote(operator),
        result,
        left,
        right,
        unquote(code(kind, assertion))
      )
    end
  end

  def expand(kind, assertion, env) do
    {bindings, call, shown} = with_arguments(assertion, env)

    quote do
      unquote_splicing(bindings)
      :elixir_assertion.truthy(unquote(kind), unquote(call), unquote(code(kind, assertion)), unquote(shown))
    end
  end

  # The arguments of a function are evaluated first, so that a report can show them. Those of a macro cannot be.
  defp with_arguments({target, meta, [_ | _] = args} = call, env) do
    if function?(target, length(args)) and not Enum.all?(args, &Macro.quoted_literal?/1) and
         Macro.expand_once(call, env) == call do
      variables = Macro.generate_unique_arguments(length(args), __MODULE__)
      {Enum.zip_with(variables, args, &{:=, [], [&1, &2]}), {target, meta, variables}, variables}
    else
      {[], call, []}
    end
  end

  defp with_arguments(other, _env), do: {[], other, []}

  defp function?({:., _, [_, name]}, _arity), do: name != :get

  defp function?(name, arity) when is_atom(name) do
    name not in [:case, :cond, :fn, :for, :with, :try, :receive, :quote, :super] and
      not Macro.operator?(name, arity) and Atom.to_string(name) =~ ~r/^[a-z]/
  end

  defp function?(_target, _arity), do: false

  defp code(name, assertion), do: Macro.escape({name, [], [assertion]})

  defp mismatch(message, pattern, value, code) do
    quote do
      raise ExUnit.AssertionError,
        message: unquote(message) <> :elixir_assertion.pinned(unquote(pins(pattern))),
        left: unquote(Macro.escape(pattern)),
        right: unquote(value),
        expr: unquote(code),
        context: {:match, []}
    end
  end

  defp pins(pattern) do
    for {:^, _, [{name, _, _} = variable]} <- Macro.prewalker(pattern), do: {name, variable}
  end

  def pinned([]), do: ""

  def pinned(pins) do
    "\nThe following variables were pinned:" <>
      Enum.map_join(Enum.uniq(pins), fn {name, value} -> "\n  #{name} = #{inspect(value)}" end)
  end

  def truthy(:assert, value, _code, _args) when value not in [nil, false], do: value
  def truthy(:refute, value, _code, _args) when value in [nil, false], do: value

  def truthy(kind, value, code, args) do
    raise ExUnit.AssertionError,
      message: "Expected #{if kind == :assert, do: "truthy", else: "false or nil"}, got #{inspect(value)}",
      expr: code,
      args: if(args == [], do: ExUnit.AssertionError.no_value(), else: args)
  end

  def compared(:assert, _operator, true, _left, _right, _code), do: true
  def compared(:refute, _operator, false, _left, _right, _code), do: false

  def compared(kind, operator, _result, left, right, code) do
    message = "#{if kind == :assert, do: "Assertion", else: "Refute"} with #{operator} failed"

    if left === right and operator != :in,
      do:
        raise(ExUnit.AssertionError,
          message: message <> ", both sides are exactly equal",
          left: left,
          expr: code
        ),
      else: raise(ExUnit.AssertionError, message: message, left: left, right: right, expr: code)
  end

  ## Messages

  def expect(name, pattern, timeout, message) do
    quote do
      timeout = :elixir_assertion.timeout(unquote(timeout), :assert_receive_timeout)

      received =
        receive do
          unquote(naming(pattern, quote(do: message))) -> message
        after
          timeout ->
            :elixir_assertion.missing(
              unquote(message),
              timeout,
              unquote(pins(pattern)),
              unquote(code(name, pattern))
            )
        end

      unquote(with({:when, _, [bare, _]} <- pattern, do: bare)) = received
    end
  end

  def reject(pattern, timeout, message) do
    quote do
      receive do
        unquote(naming(pattern, quote(do: message))) ->
          ExUnit.Assertions.flunk(
            unquote(message) ||
              "Unexpectedly received message #{inspect(message)} (which matched #{unquote(Macro.to_string(pattern))})"
          )
      after
        :elixir_assertion.timeout(unquote(timeout), :refute_receive_timeout) -> false
      end
    end
  end

  defp naming({:when, meta, [pattern, guard]}, variable),
    do: {:when, meta, [naming(pattern, variable), guard]}

  defp naming(pattern, variable), do: {:=, [], [pattern, variable]}

  def timeout(nil, key), do: :elixir_test.options()[key]
  def timeout(timeout, _key) when is_integer(timeout) and timeout >= 0, do: timeout

  def timeout(other, _key),
    do: raise(ArgumentError, "expected a non-negative integer as timeout, got: #{inspect(other)}")

  def missing(nil, timeout, pins, {_, _, [pattern]} = code) do
    messages = :elixir_process.kernel_info(self(), :messages)
    shown = Enum.take(messages, -10)

    mailbox =
      case length(messages) do
        0 -> "The process mailbox is empty."
        1 -> "Showing 1 of 1 message in the mailbox"
        count -> "Showing #{length(shown)} of #{count} messages in the mailbox"
      end

    raise ExUnit.AssertionError,
      message: "Assertion failed, no matching message after #{timeout}ms#{pinned(pins)}\n#{mailbox}",
      expr: code,
      context: {:mailbox, pattern, shown}
  end

  def missing(message, _timeout, _pins, _code), do: ExUnit.Assertions.flunk(message)

  def catching(kind, expression) do
    quote do
      try do
        unquote(expression)
      catch
        :error, %ExUnit.AssertionError{} = error -> reraise error, __STACKTRACE__
        unquote(kind), value -> value
      else
        _ -> ExUnit.Assertions.flunk(unquote("Expected to catch #{kind}, got nothing"))
      end
    end
  end
end
