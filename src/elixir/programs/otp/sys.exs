defmodule Counter do
  use GenServer
  def init(count), do: {:ok, count}
  def handle_cast(:increment, count), do: {:noreply, count + 1}
end

GenServer.start_link(Counter, 0, name: Counter)
IO.inspect(:sys.suspend(Counter))
for _ <- 1..3, do: GenServer.cast(Counter, :increment)
IO.inspect({:sys.get_state(Counter), Process.info(Process.whereis(Counter), :message_queue_len)})
IO.inspect(:sys.replace_state(Counter, &(&1 + 100)))
{:status, _, {:module, :gen_server}, [_, mode, _, _, details]} = :sys.get_status(Counter)
IO.inspect({mode, details[:header], List.last(details)})
:sys.resume(Counter)
IO.inspect(:sys.get_state(Counter))
IO.inspect(GenServer.abcast(Counter, :increment))
IO.inspect(:sys.get_state(Counter))
