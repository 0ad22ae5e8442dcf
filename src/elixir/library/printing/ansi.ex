# Output is never a terminal, so `format/1` leaves the sequences out, as Elixir does for a pipe.
defmodule IO.ANSI do
  colors = [:black, :red, :green, :yellow, :blue, :magenta, :cyan, :white]

  styles = [
    :reset,
    :bright,
    :faint,
    :italic,
    :underline,
    :blink_slow,
    :blink_rapid,
    :inverse,
    :conceal,
    :crossed_out,
    :primary_font
  ]

  others = [
    reverse: 7,
    normal: 22,
    not_italic: 23,
    no_underline: 24,
    blink_off: 25,
    inverse_off: 27,
    reverse_off: 27,
    default_color: 39,
    default_background: 49
  ]

  variants = [{"", "", 30}, {"", "_background", 40}, {"light_", "", 90}, {"light_", "_background", 100}]

  colored =
    for {prefix, suffix, first} <- variants,
        {color, code} <- Enum.with_index(colors, first),
        do: {:"#{prefix}#{color}#{suffix}", code}

  graphic = for {name, code} <- Enum.with_index(styles) ++ others ++ colored, do: {name, "\e[#{code}m"}
  sequences = [home: "\e[H", clear: "\e[2J", clear_line: "\e[2K"] ++ graphic

  for {name, sequence} <- sequences do
    def unquote(name)(), do: unquote(sequence)
  end

  @sequences Map.new(sequences)

  def enabled?, do: false
  def color(code) when code in 0..255, do: "\e[38;5;#{code}m"
  def color(r, g, b) when r in 0..5 and g in 0..5 and b in 0..5, do: color(16 + 36 * r + 6 * g + b)
  def color_background(code) when code in 0..255, do: "\e[48;5;#{code}m"

  def color_background(r, g, b) when r in 0..5 and g in 0..5 and b in 0..5,
    do: color_background(16 + 36 * r + 6 * g + b)

  def cursor(line, column) when line >= 0 and column >= 0, do: "\e[#{line};#{column}H"
  def cursor_up(lines \\ 1) when lines >= 1, do: "\e[#{lines}A"
  def cursor_down(lines \\ 1) when lines >= 1, do: "\e[#{lines}B"
  def cursor_right(columns \\ 1) when columns >= 1, do: "\e[#{columns}C"
  def cursor_left(columns \\ 1) when columns >= 1, do: "\e[#{columns}D"

  def format(data, emit? \\ false) do
    text = format_fragment(data, emit?)
    if emit? and Enum.any?(List.flatten([data]), &is_atom/1), do: [text | "\e[0m"], else: text
  end

  def format_fragment(data, emit? \\ false) when is_boolean(emit?) do
    Enum.reduce(List.flatten([data]), [], fn
      name, done when is_map_key(@sequences, name) ->
        if emit?, do: [done | @sequences[name]], else: done

      name, _ when is_atom(name) ->
        raise ArgumentError, "invalid ANSI sequence specification: #{inspect(name)}"

      text, done ->
        [done, text]
    end)
  end
end
