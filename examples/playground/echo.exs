# A process waits for a message, answers it, and waits again.
# Try: send(echo, :stop)
defmodule Echo do
  def loop do
    receive do
      {:say, from, text} ->
        send(from, {:echo, text})
        loop()

      :stop ->
        :ok
    end
  end
end
