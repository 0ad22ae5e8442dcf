# A link spreads a crash. A monitor only reports it.
# Try: send(worker, :crash), and then flush()
defmodule Worker do
  def run do
    spawn_link(Helper, :run, [])

    receive do
      :crash -> exit(:boom)
    end
  end
end

defmodule Helper do
  def run, do: Process.sleep(:infinity)
end
