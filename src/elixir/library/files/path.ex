# Paths are those of Unix, whatever the host is.
defmodule Path do
  def absname(path), do: absname(path, &File.cwd!/0)

  def absname(path, base) do
    path = text(path)
    whole = if type(path) == :absolute, do: path, else: text(resolved(base)) <> "/" <> path
    tidy(whole)
  end

  def expand(path), do: :elixir_file.normalise(absname(home(text(path))))

  def expand(path, base),
    do: :elixir_file.normalise(absname(absname(home(text(path)), home(text(base)))))

  defp home("~"), do: System.user_home!()
  defp home("~/" <> rest), do: System.user_home!() <> "/" <> rest
  defp home(path), do: path

  defp resolved(base), do: if(is_function(base, 0), do: base.(), else: base)

  def type(path), do: if(match?("/" <> _, text(path)), do: :absolute, else: :relative)

  def relative(path) do
    case text(path) do
      "/" -> "."
      "/" <> rest -> rest
      other -> other
    end
  end

  def relative_to(path, base, options \\ []) when is_list(options) do
    {parts, from} = {split(path), split(base)}

    case {type(path), type(base)} do
      {:absolute, :absolute} -> below(collapse(parts), collapse(from), options[:force])
      {:relative, :relative} when parts != ["."] -> below(collapse(parts), collapse(from), true)
      _ -> joined(collapse(parts))
    end
  end

  def relative_to_cwd(path, options \\ []), do: relative_to(path, File.cwd!(), options)

  defp below(parts, from, force?) do
    shared = Enum.zip(parts, from) |> Enum.take_while(fn {one, other} -> one == other end) |> length()
    {rest, above} = {Enum.drop(parts, shared), Enum.drop(from, shared)}

    if above == [] or (force? == true and ".." not in above),
      do: joined(Enum.map(above, fn _ -> ".." end) ++ rest),
      else: joined(parts)
  end

  defp joined([]), do: "."
  defp joined(parts), do: join(parts)

  defp collapse(parts) do
    parts
    |> Enum.reduce([], fn
      ".", kept -> kept
      "..", ["/"] -> ["/"]
      "..", [last | kept] when last != ".." -> kept
      part, kept -> [part | kept]
    end)
    |> Enum.reverse()
  end

  def safe_relative(path, _base \\ ".") do
    case collapse(split(path)) do
      [first | _] when first in ["/", ".."] -> :error
      [] -> {:ok, ""}
      parts -> {:ok, join(parts)}
    end
  end

  def basename(path), do: path |> text() |> String.split("/", trim: true) |> List.last("")
  def basename(path, extension), do: String.replace_suffix(basename(path), text(extension), "")

  def dirname(path) do
    case path |> text() |> String.split("/") |> Enum.drop(-1) do
      [] -> "."
      parts -> with "" <- parts |> Enum.join("/") |> String.trim_trailing("/"), do: "/"
    end
  end

  def extname(path) do
    case path |> text() |> String.split("/") |> List.last() |> String.split(".") do
      [_name] -> ""
      ["", _hidden] -> ""
      parts -> "." <> List.last(parts)
    end
  end

  def rootname(path), do: String.replace(text(path), ~r"(?<!/)\.[^./]*\z", "")

  def rootname(path, extension) do
    root = String.replace_suffix(text(path), text(extension), "")
    if String.ends_with?(root, "/"), do: text(path), else: root
  end

  def join([path]), do: join(path, "")
  def join([first, second]), do: join(first, second)
  def join([first, second | rest]), do: join([join(first, second) | rest])

  def join(left, right) do
    case {text(left), text(right)} do
      {"", right} -> without_end(inner(right))
      {left, right} when right in ["", "/"] -> without_end(left)
      {"/", right} -> "/" <> String.replace_suffix(inner(right), "/", "")
      {left, right} -> without_end(left) <> "/" <> String.replace_suffix(inner(right), "/", "")
    end
  end

  defp inner(path), do: String.replace_prefix(path, "/", "")

  defp without_end("/"), do: "/"
  defp without_end(path), do: String.replace_suffix(path, "/", "")

  defp tidy(path) do
    path |> String.replace(~r"/(\.?/)+", "/") |> without_end()
  end

  def split(path) do
    parts = String.split(text(path), "/", trim: true)
    if type(path) == :absolute, do: ["/" | parts], else: parts
  end

  def wildcard(glob, options \\ []) when is_list(options),
    do: :elixir_glob.search(text(glob), ".", options[:match_dot] == true)

  defp text(path) when is_binary(path), do: path
  defp text(path), do: IO.chardata_to_string(path)
end

defmodule :elixir_glob do
  # The matches, relative to `base` as the pattern is.
  def search(glob, base, hidden?) do
    found =
      for pattern <- alternatives(glob),
          start = if(Path.type(pattern) == :absolute, do: "/", else: ""),
          parts = pattern |> String.split("/", trim: true) |> Enum.reject(&(&1 == ".")),
          path <- matches(parts, start, {base, hidden?}),
          do: if(path == "" and pattern != "", do: ".", else: path)

    found |> Enum.uniq() |> List.delete("") |> Enum.sort()
  end

  def matches?(glob, name), do: Enum.any?(alternatives(glob), &Regex.match?(regex(&1), name))

  defp alternatives(glob) do
    case Regex.run(~r/\A(.*?)(?<!\\)\{([^{}]*)\}(.*)\z/s, glob) do
      nil -> [glob]
      [_, head, choices, tail] -> Enum.flat_map(String.split(choices, ","), &alternatives(head <> &1 <> tail))
    end
  end

  defp matches([], path, {base, _}), do: if(File.exists?(Path.absname(path, base)), do: [path], else: [])

  defp matches(["**"], path, how),
    do: Enum.flat_map(children(path, nil, how), &[&1 | matches(["**"], &1, how)])

  defp matches(["**" | rest] = parts, path, how),
    do: matches(rest, path, how) ++ Enum.flat_map(children(path, nil, how), &matches(parts, &1, how))

  defp matches([part | rest], path, how) do
    if String.contains?(part, ["*", "?", "[", "\\"]),
      do: Enum.flat_map(children(path, regex(part), how), &matches(rest, &1, how)),
      else: matches(rest, child(path, part), how)
  end

  defp children(path, regex, {base, hidden?}) do
    case File.ls(Path.absname(path, base)) do
      {:ok, names} ->
        for name <- names,
            hidden? or not String.starts_with?(name, "."),
            regex == nil or Regex.match?(regex, name),
            do: child(path, name)

      {:error, _} ->
        []
    end
  end

  defp child(path, name) when path in ["", "/"], do: path <> name
  defp child(path, name), do: path <> "/" <> name

  defp regex(part) do
    source =
      Regex.replace(~r/\\.|\[[^\]]+\]|./su, part, fn
        "*" -> ".*"
        "?" -> "."
        "\\" <> character when character != "" -> Regex.escape(character)
        "[" <> set when set != "" -> "[" <> String.replace(set, ["\\", "^", "["], &("\\" <> &1))
        character -> Regex.escape(character)
      end)

    Regex.compile!("\\A" <> source <> "\\z", "su")
  end
end
