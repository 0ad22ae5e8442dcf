# `:c.pid/3` and `:erlang.list_to_pid/1` make only pids of the caller's node. One whose process does not run yet stays dead,
# and a third number other than 0 is printed as a part of the second.
# @difference Processes

defmodule :elixir_pid do
  def from_numbers(home, number, serial) when is_integer(home) and is_integer(number) and is_integer(serial),
    do: from_list(~c"<#{home}.#{number}.#{serial}>")

  def from_list(text) do
    case is_list(text) and Regex.run(~r/\A<(\d+)\.(\d{1,9})\.(\d{1,4})>\z/, List.to_string(text)) do
      [_, "0", number, serial] -> local(String.to_integer(number) + 32768 * String.to_integer(serial), Process.list())
      [_, _, _, _] -> :elixir.unsupported("making a pid of another node from its numbers")
      _ -> :erlang.error(:badarg)
    end
  end
end
