require Logger

defmodule Inbox do
  def log(%{level: level, msg: message, meta: meta}, %{config: pid}),
    do: send(pid, {level, message, meta[:user]})

  def line(level, message, {{_, _, _}, {_, _, _, _}}, metadata),
    do: "#{level}|#{message}|#{inspect(metadata)}\n"
end

format = fn options ->
  Logger.flush()

  :logger.update_handler_config(
    :default,
    :formatter,
    Logger.Formatter.new([colors: [enabled: false]] ++ options)
  )
end

format.(format: "[$level] $metadata$message\n", metadata: [:user])
:logger.error("plain")
:logger.info(~c"~p and ~ts, ~b~n", [%{a: "x"}, "text", 7], %{user: 1})
:logger.update_process_metadata(%{user: :ann})
:logger.warning(%{what: :report})
:error_logger.error_msg(~c"failed: ~tp~n", [{:a, [1]}])
:error_logger.info_msg(~c"note")
:error_logger.warning_msg(~c"careful ~w", [:x])
:error_logger.error_report(:supervisor_report, supervisor: :a, errorContext: :b, reason: :c, offender: [])
:error_logger.error_report(a: 1, b: "x")
format.(format: {Inbox, :line}, metadata: [:user], truncate: 4)
Logger.info("abcdefgh")
Logger.flush()

IO.inspect(Logger.Formatter.compile("$date $time [$level] $message"))
pattern = Logger.Formatter.compile("$date $time $metadata$message")
IO.puts(Logger.Formatter.format(pattern, :info, "hi", {{2020, 1, 2}, {3, 4, 5, 6}}, a: 1, b: [1]))

:logger.update_handler_config(:default, :level, :none)
Application.put_env(:mail, :logger, [{:handler, :inbox, Inbox, %{level: :info, config: self()}}])
IO.inspect(Logger.add_handlers(:mail))
:logger.add_handler_filter(:inbox, :all, {fn _event, _ -> :stop end, nil})
Logger.error("filtered")
IO.inspect(for _ <- 1..2, do: :logger.remove_handler_filter(:inbox, :all))
IO.inspect({:logger.add_handler(:inbox, Inbox, %{}), Enum.sort(:logger.get_handler_ids())})

:logger.add_primary_filter(
  :secrets,
  {fn event, key -> if event.meta[key], do: :stop, else: :ignore end, :secret}
)

Logger.debug("too low")
Logger.info("kept")
Logger.error("hidden", secret: true)
Logger.error(%{code: 1}, user: :bob)

IO.inspect(
  {:logger.remove_handler(:inbox), :logger.remove_handler(:inbox), :logger.remove_primary_filter(:secrets)}
)

Logger.error("after")
IO.inspect(Process.info(self(), :messages))

:application.load({:application, :kiosk, [vsn: ~c"1", modules: [Inbox], env: [size: 1]]})

IO.inspect(
  {:application.get_key(:kiosk, :vsn), :application.get_application(Inbox), :application.get_key(:none, :vsn)}
)

IO.inspect({Logger.put_application_level(:kiosk, :error), Logger.get_module_level(Inbox)})
IO.inspect({Application.unload(:kiosk), Application.get_env(:kiosk, :size), Application.unload(:kiosk)})
