defmodule Vault do
  use GenServer
  def init(secret), do: {:ok, %{secret: secret}}
  def handle_cast(:jam, state), do: {:stop, {:jammed, 3}, state}
  def format_status(status), do: %{status | state: :hidden}
end

defmodule Plain do
  use GenServer
  def init(state), do: {:ok, state}
  def handle_info(:bad, _state), do: :what
end

:logger.update_handler_config(:default, :formatter, Logger.Formatter.new(format: "[$level] $message\n"))
GenServer.start(Vault, "1234", name: Vault)
GenServer.cast(Vault, :jam)
Process.sleep(80)
GenServer.start(Plain, [1, 2], name: :plain)
send(:plain, :bad)
Process.sleep(50)
GenServer.start(Plain, nil, name: :plain)
GenServer.stop(:plain, :tired)
Process.sleep(50)
