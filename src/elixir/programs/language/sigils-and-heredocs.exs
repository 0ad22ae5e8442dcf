defmodule Units do
  def sigil_t(text, []), do: text |> String.split(":") |> Enum.reduce(0, &(&2 * 60 + String.to_integer(&1)))
  defmacro sigil_CSV({:<<>>, _, [text]}, _modifiers), do: for(line <- String.split(text, "\n", trim: true), do: String.split(line, ","))
  def left <~> right, do: abs(left - right)
end

defmodule Demo do
  import Units

  def run(minutes) do
    IO.inspect(~t(1:#{minutes}:05) <~> ~t/10/)

    IO.inspect(~CSV"""
    a,b
    #{c},\n
    """)

    IO.write("""
      indented "#{minutes |> then(&"#{&1} min")}"\tand \
    joined

    last \#{line}
    """)

    IO.inspect({~S(\d+\)), ~s{a\}b}, ~w[a#{1} b]a, ~c"é\n", ?\s, "\u{1F600}\x41", :"with space", ["a key": 1]})
  end
end

Demo.run(30)
