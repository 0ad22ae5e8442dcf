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
end

defimpl String.Chars, for: URI do
  def to_string(uri), do: URI.to_string(uri)
end
