paths = [
  "",
  ".",
  "..",
  "/",
  "//",
  "a",
  "a/",
  "/a",
  "a/b.c",
  "/a//b/",
  "./a",
  "a/./b",
  "a/../b",
  ".x",
  "a/.x",
  "a.b/c",
  "a.b.c",
  "a.",
  "../a"
]

for name <- [:basename, :dirname, :extname, :rootname, :split, :type, :relative, :safe_relative] do
  IO.inspect(Enum.map(paths, &apply(Path, name, [&1])), label: name, width: :infinity)
end

for base <- ["", "/", "x", "x/", "/x/y", "."] do
  IO.inspect(Enum.map(paths, &Path.join(base, &1)), label: "join #{base}", width: :infinity)
end

IO.inspect(Enum.map(paths, &Path.expand(&1, "/x/y")), width: :infinity)
IO.inspect(Enum.map(paths, &Path.absname(&1, "/x/y")), width: :infinity)

for base <- ["/a", "/a/b", "/z/y", "/", "a", ".", "b/c"], force <- [false, true] do
  IO.inspect(
    Enum.map(["/a/b", "/a", "/a/../c", "a/b", "./a", "../a", "."], &Path.relative_to(&1, base, force: force))
  )
end

IO.inspect(
  {Path.join(["a"]), Path.join(["a/", "/b", ~c"c"]), Path.basename("a/b.ex", ".ex"),
   Path.rootname("b.ex", ".erl")}
)

IO.inspect(
  {:filename.join(~c"a", ~c"b"), :filename.join(["a", ~c"/b", :c]), :filename.basename(~c"a/b.c", ~c".c")}
)

IO.inspect(
  {:filename.dirname(~c"a/b"), :filename.extension("a.b"), :filename.split(~c"/a/b"),
   :filename.join("a", "b/")}
)
