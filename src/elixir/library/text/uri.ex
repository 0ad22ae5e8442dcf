defmodule URI do
  import Kernel, except: [to_string: 1]

  defstruct [:scheme, :authority, :userinfo, :host, :port, :path, :query, :fragment]

  def default_port(scheme) when is_binary(scheme),
    do:
      %{
        "ftp" => 21,
        "sftp" => 22,
        "tftp" => 69,
        "http" => 80,
        "https" => 443,
        "ldap" => 389,
        "ws" => 80,
        "wss" => 443
      }[scheme]

  def parse(%URI{} = uri), do: uri

  def parse(text) when is_binary(text) do
    {text, fragment} = cut(text, "#")
    {text, query} = cut(text, "?")

    [scheme, slashes, authority, path] =
      Regex.run(~r{^(?:([a-z][a-z0-9+.-]*):)?(//)?((?<=//)[^/]*|)(.*)}is, text, capture: [1, 2, 3, 4])

    [userinfo, host, port] =
      Regex.run(~r/^(?:(.*)@)?(\[[a-zA-Z0-9:.]*\]|[^:]*)(?::(\d*))?/, authority, capture: [1, 2, 3])

    scheme = present(String.downcase(scheme))

    %URI{
      scheme: scheme,
      authority: if(slashes != "", do: authority),
      userinfo: present(userinfo),
      host: if(slashes != "", do: host |> String.trim_leading("[") |> String.trim_trailing("]")),
      port: if(port == "", do: scheme && default_port(scheme), else: String.to_integer(port)),
      path: present(path),
      query: query,
      fragment: fragment
    }
  end

  defp present(text), do: if(text != "", do: text)

  defp cut(text, separator) do
    destructure [first, rest], String.split(text, separator, parts: 2)
    {first, rest}
  end

  def to_string(%URI{} = uri) do
    if uri.host && uri.path not in [nil, ""] && not String.starts_with?(uri.path, "/"),
      do:
        raise(
          ArgumentError,
          ":path in URI must be empty or an absolute path if URL has a :host, got: #{inspect(uri)}"
        )

    authority = authority(uri)

    Enum.join([
      uri.scheme && uri.scheme <> ":",
      authority && "//" <> authority,
      uri.path,
      uri.query && "?" <> uri.query,
      uri.fragment && "#" <> uri.fragment
    ])
  end

  defp authority(%{host: nil} = uri), do: uri.authority

  defp authority(%{host: host, port: port} = uri) do
    shows_port? = port != nil and port != (uri.scheme && default_port(uri.scheme))

    Enum.join([
      uri.userinfo && uri.userinfo <> "@",
      if(host =~ ":", do: "[#{host}]", else: host),
      if(shows_port?, do: ":#{port}")
    ])
  end

  ## Percent encoding

  def char_reserved?(char), do: char in ~c":/?#[]@!$&'()*+,;="
  def char_unreserved?(char), do: char in ?0..?9 or char in ?a..?z or char in ?A..?Z or char in ~c"~_-."
  def char_unescaped?(char), do: char_reserved?(char) or char_unreserved?(char)

  def encode(text, keeps? \\ &char_unescaped?/1) when is_binary(text),
    do:
      for(<<byte <- text>>,
        into: "",
        do: if(keeps?.(byte), do: <<byte>>, else: "%" <> Base.encode16(<<byte>>))
      )

  def decode(text),
    do: Regex.replace(~r/%([0-9a-fA-F]{2})/, text, fn _, hex -> <<String.to_integer(hex, 16)>> end)

  def encode_www_form(text), do: text |> encode(&char_unreserved?/1) |> String.replace("%20", "+")
  def decode_www_form(text), do: text |> String.replace("+", " ") |> decode()

  ## Queries

  def encode_query(pairs, encoding \\ :www_form),
    do:
      Enum.map_join(pairs, "&", fn {key, value} ->
        encode_part(key, "keys", encoding) <> "=" <> encode_part(value, "values", encoding)
      end)

  defp encode_part(list, role, _encoding) when is_list(list),
    do: raise(ArgumentError, "encode_query/2 #{role} cannot be lists, got: #{inspect(list)}")

  defp encode_part(part, _role, :www_form), do: encode_www_form("#{part}")
  defp encode_part(part, _role, :rfc3986), do: encode("#{part}", &char_unreserved?/1)

  def decode_query(query, map \\ %{}, encoding \\ :www_form),
    do: query |> query_decoder(encoding) |> Enum.into(map)

  def query_decoder(query, encoding \\ :www_form)
      when is_binary(query) and encoding in [:www_form, :rfc3986] do
    decode = if encoding == :www_form, do: &decode_www_form/1, else: &decode/1

    Stream.unfold(query, fn
      empty when empty in ["", nil] ->
        nil

      query ->
        {pair, rest} = cut(query, "&")
        {key, value} = cut(pair, "=")
        {{decode.(key), decode.(value || "")}, rest}
    end)
  end

  ## Strict parsing and references

  def new(%URI{} = uri), do: {:ok, uri}

  def new(text) when is_binary(text) do
    uri = parse(text)

    inner =
      if uri.host && uri.host =~ ":", do: String.replace(text, "[#{uri.host}]", "", global: false), else: text

    cond do
      found = Regex.run(~r/[^\w.~:\/?#@!$&'()*+,;=%-]/, inner, return: :index) ->
        {:error, if(uri.scheme, do: ":", else: String.first(binary_slice(inner, elem(hd(found), 0), 4)))}

      uri.authority && not (uri.authority =~ ~r/^([^@]*@)?(\[.*\]|[^:@]*)(:\d*)?$/) ->
        {:error, ":"}

      true ->
        {:ok, %{uri | authority: nil}}
    end
  end

  def new!(text) do
    with {:ok, uri} <- new(text),
         do: uri,
         else: ({:error, part} -> raise URI.Error, action: "parse", reason: :invalid_uri, part: part)
  end

  def append_query(%URI{query: old} = uri, query) when is_binary(query),
    do: %{
      uri
      | query: if(old in [nil, ""], do: query, else: String.replace_suffix(old, "&", "") <> "&" <> query)
    }

  def append_path(%URI{}, "//" <> _ = path),
    do: raise(ArgumentError, ~s(path cannot start with "//", got: #{inspect(path)}))

  def append_path(%URI{} = uri, "/" <> _ = path),
    do: %{uri | path: String.replace_suffix(uri.path || "", "/", "") <> path}

  def append_path(%URI{}, path) when is_binary(path),
    do: raise(ArgumentError, ~s(path must start with "/", got: #{inspect(path)}))

  # RFC 3986, section 5.2.
  def merge(base, reference) do
    {base, reference} = {parse(base), parse(reference)}
    base.scheme || raise(ArgumentError, "you must merge onto an absolute URI")

    cond do
      reference.scheme || reference.host ->
        %{reference | scheme: reference.scheme || base.scheme, path: without_dots(reference.path)}

      reference.path == nil ->
        %{base | query: reference.query || base.query, fragment: reference.fragment}

      true ->
        folder =
          if String.starts_with?(reference.path, "/"),
            do: "",
            else: String.replace(base.path || "/", ~r{[^/]+$}, "")

        %{
          base
          | path: without_dots(folder <> reference.path),
            query: reference.query,
            fragment: reference.fragment
        }
    end
  end

  defp without_dots(nil), do: nil

  defp without_dots(path) do
    segments = String.split(path, "/")

    if(List.last(segments) in [".", ".."], do: segments ++ [""], else: segments)
    |> Enum.reduce([], fn
      ".", kept -> kept
      "..", kept -> if kept in [[], [""]], do: kept, else: tl(kept)
      segment, kept -> [segment | kept]
    end)
    |> Enum.reverse()
    |> Enum.join("/")
  end
end

defimpl String.Chars, for: URI do
  def to_string(uri), do: URI.to_string(uri)
end

defmodule URI.Error do
  defexception [:action, :reason, :part]
  def message(error), do: "cannot #{error.action} due to reason #{error.reason}: #{inspect(error.part)}"
end

defimpl Inspect, for: URI do
  def inspect(uri, opts) do
    keys = [:scheme, :authority, :userinfo, :host, :port, :path, :query, :fragment]
    Inspect.Any.fields(uri, if(uri.authority, do: keys, else: keys -- [:authority]), true, opts)
  end
end
