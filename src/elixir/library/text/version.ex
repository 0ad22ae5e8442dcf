# Semantic Versioning 2.0.
defmodule Version do
  import Kernel, except: [match?: 2, to_string: 1]

  @enforce_keys [:major, :minor, :patch]
  defstruct [:major, :minor, :patch, pre: [], build: nil]

  def parse(text) when is_binary(text) do
    case :elixir_version.parts(text) do
      {major, minor, patch, pre, build} when patch != nil ->
        {:ok, %Version{major: major, minor: minor, patch: patch, pre: pre, build: build}}

      _ ->
        :error
    end
  end

  def parse!(text) when is_binary(text),
    do:
      with({:ok, version} <- parse(text), do: version, else: (_ -> raise(Version.InvalidVersionError, text)))

  def to_string(%Version{} = version) do
    pre = if version.pre != [], do: "-" <> Enum.join(version.pre, ".")
    "#{version.major}.#{version.minor}.#{version.patch}#{pre}#{version.build && "+" <> version.build}"
  end

  def compare(left, right) do
    {left, right} = {rank(left), rank(right)}
    if left == right, do: :eq, else: if(left < right, do: :lt, else: :gt)
  end

  # Terms whose order is the precedence of versions: a release follows its pre-releases.
  defp rank(text) when is_binary(text), do: rank(parse!(text))
  defp rank(%Version{} = v), do: rank({v.major, v.minor, v.patch, v.pre, nil})
  defp rank({major, minor, patch, pre, _build}), do: {major, minor, patch || 0, pre == [], pre}

  def parse_requirement(text) when is_binary(text) do
    alternatives =
      for any <- String.split(text, " or "), do: Enum.map(String.split(any, " and "), &condition/1)

    if :error in List.flatten(alternatives),
      do: :error,
      else: {:ok, %Version.Requirement{source: text, lexed: alternatives}}
  end

  defp condition(text) do
    text = String.trim(text)
    operator = Enum.find(~w(>= <= ~> == != > <), "", &String.starts_with?(text, &1))

    case text |> String.replace_prefix(operator, "") |> String.trim() |> :elixir_version.parts() do
      {_, _, patch, _, _} = parts when patch != nil or operator == "~>" -> {operator, parts}
      _ -> :error
    end
  end

  def parse_requirement!(text) when is_binary(text) do
    case parse_requirement(text) do
      {:ok, requirement} -> requirement
      :error -> raise Version.InvalidRequirementError, text
    end
  end

  def compile_requirement(%Version.Requirement{} = requirement), do: requirement

  def match?(version, requirement, options \\ [])

  def match?(version, text, options) when is_binary(text),
    do: match?(version, parse_requirement!(text), options)

  def match?(version, %Version.Requirement{lexed: alternatives}, options) do
    {_, _, _, release?, _} = rank = rank(version)
    allowed? = release? or Keyword.get(options, :allow_pre, true)

    Enum.any?(alternatives, fn conditions ->
      Enum.all?(conditions, fn {operator, {_, _, _, pre, _} = parts} ->
        holds?(operator, rank, rank(parts), parts) and (allowed? or pre != [] or operator not in ~w(> >= ~>))
      end)
    end)
  end

  defp holds?(operator, rank, bound, _parts) when operator in ["", "=="], do: rank == bound
  defp holds?("!=", rank, bound, _parts), do: rank != bound
  defp holds?(">", rank, bound, _parts), do: rank > bound
  defp holds?(">=", rank, bound, _parts), do: rank >= bound
  defp holds?("<", rank, bound, _parts), do: rank < bound
  defp holds?("<=", rank, bound, _parts), do: rank <= bound

  defp holds?("~>", rank, bound, {major, minor, patch, _, _}),
    do: rank >= bound and elem(rank, 0) == major and (patch == nil or elem(rank, 1) == minor)
end

defmodule :elixir_version do
  # `{major, minor, patch or nil, pre, build}`, or `:error`.
  def parts(text) do
    destructure [text, build], String.split(text, "+", parts: 2)
    destructure [numbers, pre], String.split(text, "-", parts: 2)
    numbers = identifiers(numbers)
    pre = identifiers(pre)

    if length(numbers) in 2..3 and Enum.all?(numbers, &is_integer/1) and :error not in pre and
         (build == nil or Enum.all?(String.split(build, "."), &word?/1)) do
      destructure [major, minor, patch], numbers
      {major, minor, patch, pre, build}
    else
      :error
    end
  end

  defp identifiers(nil), do: []

  defp identifiers(text) do
    for part <- String.split(text, ".") do
      cond do
        not word?(part) -> :error
        Enum.any?(String.to_charlist(part), &(&1 not in ?0..?9)) -> part
        part != "0" and String.starts_with?(part, "0") -> :error
        true -> String.to_integer(part)
      end
    end
  end

  defp word?(text),
    do:
      text != "" and
        Enum.all?(:binary.bin_to_list(text), &(&1 in ?0..?9 or &1 in ?a..?z or &1 in ?A..?Z or &1 == ?-))
end

defmodule Version.Requirement do
  defstruct [:source, :lexed]
end

defmodule Version.InvalidVersionError do
  defexception [:version]
  def exception(version) when is_binary(version), do: %__MODULE__{version: version}
  def message(%{version: version}), do: "invalid version: #{inspect(version)}"
end

defmodule Version.InvalidRequirementError do
  defexception [:requirement]
  def exception(requirement) when is_binary(requirement), do: %__MODULE__{requirement: requirement}
  def message(%{requirement: requirement}), do: "invalid requirement: #{inspect(requirement)}"
end

defimpl String.Chars, for: Version do
  def to_string(version), do: Version.to_string(version)
end

defimpl String.Chars, for: Version.Requirement do
  def to_string(requirement), do: requirement.source
end

defimpl Inspect, for: Version do
  def inspect(version, _opts) do
    optional = Enum.reject([pre: version.pre, build: version.build], &(elem(&1, 1) in [[], nil]))
    fields = [major: version.major, minor: version.minor, patch: version.patch] ++ optional
    text = Enum.map_join(fields, ", ", fn {key, value} -> "#{key}: #{Kernel.inspect(value)}" end)
    "%Version{#{text}}"
  end
end

defimpl Inspect, for: Version.Requirement do
  def inspect(requirement, _opts), do: "Version.parse_requirement!(#{Kernel.inspect(requirement.source)})"
end
