uri = IO.inspect(URI.parse("https://ann@example.org:8443/a%20b/c?q=caf%C3%A9+au+lait&page=2#top"))
query = IO.inspect(URI.decode_query(uri.query))
IO.puts(%{uri | port: 443, fragment: nil, query: URI.encode_query(%{query | "page" => 3})})
IO.inspect({URI.decode(uri.path), URI.parse("mailto:ann@example.org").path, URI.parse("/only/path").host})

for text <- ["", "f", "fo", "foo", <<251, 255, 0, 1>>] do
  IO.inspect({Base.encode64(text), Base.url_encode64(text, padding: false), Base.encode32(text), Base.decode64!(Base.encode64(text))})
end

IO.inspect({Base.decode64("Zg"), Base.decode16("ff"), Base.decode16("ff", case: :mixed)})
