defmodule Job do
  def run(steps) do
    Enum.each(steps, fn
      {:say, text} -> IO.puts(text)
      {:fail, code} -> exit({:shutdown, code})
    end)
  after
    IO.puts("cleaned up")
  end
end

Job.run(say: "first", fail: 3, say: "never")
