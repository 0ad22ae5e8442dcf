# Starts project/ with its production configuration, and dumps its tree.
[dump_script, path] = System.argv()
Code.require_file(dump_script)
project = Path.join(__DIR__, "project")
Application.put_all_env(Config.Reader.read!(Path.join(project, "config/config.exs"), env: :prod))
for name <- ~w(workers application), do: Code.require_file("lib/#{name}.ex", project)
{:ok, root} = Harbour.Application.start(:normal, [])
DumpTree.write(root, path)
