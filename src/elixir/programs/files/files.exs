folder = Path.join(System.tmp_dir!(), "files_example_#{System.unique_integer([:positive])}")
File.rm_rf!(folder)
File.mkdir_p!(folder)
show = &IO.inspect(&1, width: :infinity)

message = fn fun ->
  try do
    fun.()
  rescue
    error -> IO.puts("#{inspect(error.__struct__)}: #{Exception.message(error)}")
  end
end

File.cd!(folder, fn ->
  show.(
    {File.write("a/b.txt", "x"), File.mkdir_p("a/b/c"), File.mkdir("a"),
     File.write("a/x.txt", ["1", [?\n, "2\r\n3"]])}
  )

  show.(
    {File.read("a/x.txt"), File.read("a"), File.read("no"), File.read("a/x.txt/y"), File.read(""),
     File.write("a", "")}
  )

  show.(
    {File.write("a/x.txt", "", [:exclusive]), File.write("y", :atom), File.mkdir_p("a/x.txt"),
     File.ls("a/x.txt")}
  )

  show.({File.exists?("a/../a"), File.dir?("a/b"), File.regular?("a"), Enum.sort(File.ls!("a"))})
  show.({File.rmdir("a"), File.rm("a"), File.rm("no"), File.rmdir("a/x.txt")})
  File.touch!("a/.hidden", {{2021, 2, 3}, {4, 5, 6}})
  show.(Map.take(File.stat!("a/.hidden"), [:size, :type, :mtime, :access]) |> Enum.sort())
  show.({File.cp("a/x.txt", "a/b/y.md"), File.copy("a/x.txt", "z", 2), File.read("z"), File.cp("no", "z")})

  for glob <- ["a/*", "**/*.{txt,md}", "a/**", "a/?/[x-z].*", "./a/*.txt", "a/b", "no/*", "*/", "a/../z"],
      do: show.(Path.wildcard(glob))

  show.(
    {Path.wildcard("a/*", match_dot: true), :filelib.wildcard(~c"*.txt", ~c"a"), :filelib.file_size(~c"z")}
  )

  show.(Enum.sort(File.cp_r!("a", "copy")))

  show.(
    {File.rename("copy", "moved"), File.read("moved/b/y.md"), File.exists?("copy"), File.rename("z", "a")}
  )

  show.({Enum.sort(File.rm_rf!("moved")), File.rm_rf("no")})

  show.({Enum.to_list(File.stream!("a/x.txt")), Enum.to_list(File.stream!("a/x.txt", 4))})
  ["é", "\n"] |> Enum.into(File.stream!("s"))
  ["b"] |> Enum.into(File.stream!("s", [:append]))
  show.({File.read!("s"), Enum.to_list(File.stream!("s", 1, [:utf8]))})

  {:ok, file} = File.open("log", [:write, :utf8])
  show.({IO.puts(file, "é"), IO.write(file, ~c"two\n"), File.close(file)})
  File.open!("log", [:append], &IO.binwrite(&1, <<255, 0>>))

  show.(
    File.open("log", &{IO.binread(&1, 1), IO.binread(&1, :line), IO.binread(&1, :eof), IO.binread(&1, 1)})
  )

  show.(File.open!("s", [:utf8], &Enum.to_list(IO.stream(&1, :line))))
  show.(File.open!("s", &IO.read(&1, :line)))

  {:ok, file} = :file.open(~c"raw", [:read, :write, :binary])

  show.(
    {:file.write(file, "abcdef"), :file.position(file, {:bof, 1}), :file.read(file, 2),
     :file.pwrite(file, 8, "z")}
  )

  show.(
    {:file.pread(file, 5, 9), :file.position(file, 3), :file.truncate(file), :file.sync(file),
     :file.read(file, 1), :file.close(file)}
  )

  show.({:file.read_file(~c"raw"), :file.delete("raw"), :file.list_dir(~c"a/b/c")})

  message.(fn -> File.read!("no") end)
  message.(fn -> File.rmdir!("a") end)
  message.(fn -> File.cp!("no", "b") end)
  message.(fn -> File.cp_r!("no", "b") end)
  message.(fn -> File.rename!("no", "b") end)
  message.(fn -> File.open!("a") end)
  message.(fn -> File.mkdir_p!("z/a") end)
  message.(fn -> Enum.to_list(File.stream!("no")) end)

  File.write!("more.exs", "import Config\nconfig :a, deep: [y: config_env()]")
  File.write!("main.exs", "import Config\nconfig :a, deep: [x: 1]\nimport_config \"more.exs\"")
  show.(Config.Reader.read!("main.exs", env: :prod))
  File.write!("code.exs", "defmodule Loaded, do: def(one, do: 1)\n2")
  show.({Keyword.keys(Code.require_file("code.exs")), Code.require_file("code.exs"), apply(Loaded, :one, [])})
end)

File.rm_rf!(folder)
