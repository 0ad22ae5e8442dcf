# Each file operation is atomic. There are no links, owners or compressed files, and a file that is removed or
# renamed while it is open can no longer be used. `File` works at compile time, apart from `File.open`.
# @difference Files

# The disk is the node's simulated one (natives/files.ts). It has no links, and one user.
defmodule File do
  def cwd, do: {:ok, :elixir_process.setting({File, :cwd}, nil) || :elixir_file.home()}
  def cwd!, do: elem(cwd(), 1)

  def cd(path) do
    case info(path) do
      {:ok, {:directory, _, _, _}} -> :elixir_process.put_setting({File, :cwd}, at(path))
      {:ok, _} -> {:error, :enotdir}
      error -> error
    end
  end

  def cd!(path), do: done!(cd(path), "set current working directory to", path)

  def cd!(path, fun) do
    before = :elixir_process.setting({File, :cwd}, nil)
    cd!(path)

    try do
      fun.()
    after
      :elixir_process.put_setting({File, :cwd}, before)
    end
  end

  ## Metadata

  def exists?(path, _options \\ []), do: match?({:ok, _}, info(path))
  def regular?(path, _options \\ []), do: match?({:ok, {:regular, _, _, _}}, info(path))
  def dir?(path, _options \\ []), do: match?({:ok, {:directory, _, _, _}}, info(path))

  def stat(path, options \\ []) do
    with {:ok, {type, size, seconds, mode}} <- info(path) do
      time =
        if options[:time] == :posix, do: seconds, else: NaiveDateTime.to_erl(DateTime.from_unix!(seconds))

      access = elem({:none, :write, :read, :read_write}, rem(div(mode, 0o200), 4))
      mode = mode + if(type == :regular, do: 0o100000, else: 0o40000)
      times = [atime: time, mtime: time, ctime: time]

      fixed = [
        links: 1,
        major_device: 0,
        minor_device: 0,
        inode: :erlang.phash2(at(path)),
        uid: 1000,
        gid: 1000
      ]

      {:ok, struct(File.Stat, [type: type, size: size, access: access, mode: mode] ++ times ++ fixed)}
    end
  end

  def stat!(path, options \\ []), do: done!(stat(path, options), "read file stats", path)
  def lstat(path, options \\ []), do: stat(path, options)
  def lstat!(path, options \\ []), do: stat!(path, options)
  def read_link(path), do: with({:ok, _} <- info(path), do: {:error, :einval})

  def chmod(path, mode) when is_integer(mode), do: :elixir_file.change(at(path), nil, rem(mode, 0o10000))
  def chmod!(path, mode), do: done!(chmod(path, mode), "change mode for", path)

  def touch(path, time \\ System.os_time(:second))

  def touch(path, {_date, _time} = time),
    do: touch(path, time |> NaiveDateTime.from_erl!() |> NaiveDateTime.diff(~N[1970-01-01 00:00:00]))

  def touch(path, seconds) when is_integer(seconds) do
    with result when result in [:ok, {:error, :eexist}] <- :elixir_file.create(at(path)),
         do: :elixir_file.change(at(path), seconds, nil)
  end

  def touch!(path, time \\ System.os_time(:second)), do: done!(touch(path, time), "touch", path)

  ## Contents

  def read(path), do: :elixir_file.read(at(path))
  def read!(path), do: done!(read(path), "read file", path)

  def write(path, content, modes \\ []) when is_list(modes) do
    :elixir_file_device.check(modes)

    with {:ok, bytes} <- bytes(content),
         :ok <- if(:exclusive in modes, do: :elixir_file.create(at(path)), else: :ok) do
      bytes = if :elixir_file_device.unicode?(modes), do: :elixir_file_device.widen(bytes), else: bytes
      if :append in modes, do: :elixir_file.append(at(path), bytes), else: :elixir_file.write(at(path), bytes)
    end
  end

  def write!(path, content, modes \\ []), do: done!(write(path, content, modes), "write to file", path)

  defp bytes(content) do
    {:ok, IO.iodata_to_binary(content)}
  rescue
    ArgumentError -> {:error, :badarg}
  end

  def open(path, modes_or_function \\ [])
  def open(path, modes) when is_list(modes), do: :elixir_file_device.open(at(path), modes)
  def open(path, fun) when is_function(fun, 1), do: open(path, [], fun)

  def open(path, modes, fun) when is_list(modes) and is_function(fun, 1) do
    with {:ok, device} <- open(path, modes) do
      try do
        {:ok, fun.(device)}
      after
        close(device)
      end
    end
  end

  def open!(path, modes_or_function \\ []), do: done!(open(path, modes_or_function), "open", path)
  def open!(path, modes, fun), do: done!(open(path, modes, fun), "open", path)
  def close(device), do: :file.close(device)

  def stream!(path, unit_or_modes \\ [])
  def stream!(path, modes) when is_list(modes), do: stream!(path, :line, modes)
  def stream!(path, unit), do: stream!(path, unit, [])
  def stream!(path, modes, unit) when is_list(modes) and not is_list(unit), do: stream!(path, unit, modes)

  def stream!(path, unit, modes) when unit == :line or (is_integer(unit) and unit > 0) do
    :elixir_file_device.check(modes)
    raw? = not :elixir_file_device.unicode?(modes)
    modes = if raw?, do: [:raw, :read_ahead | modes] ++ [:binary], else: modes ++ [:binary]

    %File.Stream{
      path: IO.chardata_to_string(path),
      modes: modes,
      line_or_bytes: unit,
      raw: raw?,
      node: node()
    }
  end

  ## Directories

  def ls(path \\ "."), do: :elixir_file.list(at(path))
  def ls!(path \\ "."), do: done!(ls(path), "list directory", path)
  def mkdir(path), do: :elixir_file.make_directory(at(path))
  def mkdir!(path), do: done!(mkdir(path), "make directory", path)

  def mkdir_p(path) do
    path = at(path)

    case :elixir_file.make_directory(path) do
      {:error, :enoent} when path != "" -> with :ok <- mkdir_p(Path.dirname(path)), do: mkdir_p(path)
      {:error, :eexist} -> if dir?(path), do: :ok, else: {:error, :enotdir}
      result -> result
    end
  end

  def mkdir_p!(path), do: done!(mkdir_p(path), "make directory (with -p)", path)
  def rm(path), do: :elixir_file.remove(at(path))
  def rm!(path), do: done!(rm(path), "remove file", path)
  def rmdir(path), do: :elixir_file.remove_directory(at(path))
  def rmdir!(path), do: done!(rmdir(path), "remove directory", path)

  def rm_rf(path), do: remove_all([IO.chardata_to_string(path)], [])

  def rm_rf!(path) do
    case rm_rf(path) do
      {:ok, removed} -> removed
      {:error, reason, _} -> done!({:error, reason}, "remove files and directories recursively from", path)
    end
  end

  defp remove_all([], removed), do: {:ok, removed}
  defp remove_all([{:emptied, path} | rest], removed), do: go_on(rmdir(path), path, rest, removed)

  defp remove_all([path | rest], removed) do
    case ls(path) do
      {:ok, names} -> remove_all(Enum.map(names, &Path.join(path, &1)) ++ [{:emptied, path} | rest], removed)
      {:error, _} -> go_on(rm(path), path, rest, removed)
    end
  end

  defp go_on(:ok, path, rest, removed), do: remove_all(rest, [path | removed])

  defp go_on({:error, gone}, _path, rest, removed) when gone in [:enoent, :enotdir],
    do: remove_all(rest, removed)

  defp go_on({:error, reason}, path, _rest, _removed), do: {:error, reason, path}

  ## Moving and copying

  def rename(source, destination), do: :elixir_file.rename(at(source), at(destination))

  def rename!(source, destination),
    do: moved!(rename(source, destination), File.RenameError, "rename", source, destination)

  def copy(source, destination, count \\ :infinity) do
    read = if is_pid(source), do: :elixir_file_device.call(source, {:read, count}), else: read(source)

    with {:ok, bytes} <- with(:eof <- read, do: {:ok, ""}),
         bytes = binary_part(bytes, 0, min(byte_size(bytes), count)),
         :ok <- if(is_pid(destination), do: :file.write(destination, bytes), else: write(destination, bytes)),
         do: {:ok, byte_size(bytes)}
  end

  def copy!(source, destination, count \\ :infinity),
    do: moved!(copy(source, destination, count), File.CopyError, "copy", source, destination)

  def cp(source, destination, options \\ []) do
    with {:ok, _} <- copy_file(source, destination, options), do: :ok
  end

  def cp!(source, destination, options \\ []),
    do: moved!(cp(source, destination, options), File.CopyError, "copy", source, destination)

  def cp_r(source, destination, options \\ []),
    do: copy_all([{IO.chardata_to_string(source), IO.chardata_to_string(destination)}], options, [])

  def cp_r!(source, destination, options \\ []),
    do: moved!(cp_r(source, destination, options), File.CopyError, "copy recursively", source, destination)

  defp copy_file(source, destination, options) do
    replace? = if is_function(options), do: options, else: options[:on_conflict] || fn _, _ -> true end

    with {:ok, bytes} <- read(source),
         true <- (not exists?(destination) or replace?.(source, destination)) || {:ok, []},
         :ok <- write(destination, bytes),
         {:ok, {_, _, _, mode}} <- info(source),
         :ok <- chmod(destination, mode),
         do: {:ok, [destination]}
  end

  defp copy_all([], _options, copied), do: {:ok, copied}

  defp copy_all([{source, destination} | rest], options, copied) do
    case ls(source) do
      {:ok, names} ->
        inside = for name <- names, do: {Path.join(source, name), Path.join(destination, name)}
        within? = String.starts_with?(at(destination), at(source) <> "/")

        case if(within?, do: {:error, :einval}, else: mkdir(destination)) do
          made when made in [:ok, {:error, :eexist}] ->
            copy_all(inside ++ rest, options, [destination | copied])

          {:error, reason} ->
            {:error, reason, destination}
        end

      {:error, _} ->
        case copy_file(source, destination, options) do
          {:ok, made} -> copy_all(rest, options, made ++ copied)
          {:error, reason} -> {:error, reason, source}
        end
    end
  end

  defp info(path), do: :elixir_file.info(at(path))

  defp at(path) do
    case IO.chardata_to_string(path) do
      "" -> ""
      "/" <> _ = absolute -> :elixir_file.normalise(absolute)
      relative -> :elixir_file.normalise(cwd!() <> "/" <> relative)
    end
  end

  defp done!(:ok, _action, _path), do: :ok
  defp done!({:ok, value}, _action, _path), do: value

  defp done!({:error, reason}, action, path),
    do: raise(File.Error, reason: reason, action: action, path: IO.chardata_to_string(path))

  defp moved!(:ok, _exception, _action, _source, _destination), do: :ok
  defp moved!({:ok, value}, _exception, _action, _source, _destination), do: value

  defp moved!(error, exception, action, source, destination) do
    on = if tuple_size(error) == 3, do: elem(error, 2), else: ""
    raise exception, reason: elem(error, 1), action: action, on: on, source: source, destination: destination
  end
end

defmodule File.Stat do
  @fields ~w(size type access atime mtime ctime mode links major_device minor_device inode uid gid)a
  defstruct for(field <- @fields, do: {field, :undefined})

  def to_record(%File.Stat{} = stat),
    do: List.to_tuple([:file_info | Enum.map(@fields, &Map.fetch!(stat, &1))])

  def from_record(record), do: struct(File.Stat, Enum.zip(@fields, tl(Tuple.to_list(record))))
end

defmodule File.Error do
  defexception [:reason, :path, action: ""]

  def message(%{action: action, reason: reason, path: path}) do
    cause =
      if {action, reason} == {"remove directory", :eexist},
        do: "directory is not empty",
        else: :file.format_error(reason)

    "could not #{action} #{inspect(path)}: #{cause}"
  end
end

defmodule File.CopyError do
  defexception [:reason, :source, :destination, on: "", action: ""]

  def message(%{on: on} = error) do
    "could not #{error.action} from #{inspect(error.source)} to #{inspect(error.destination)}" <>
      if(on == "", do: "", else: ". #{on}") <> ": #{:file.format_error(error.reason)}"
  end
end

defmodule File.RenameError do
  defexception [:reason, :source, :destination, on: "", action: ""]
  def message(error), do: File.CopyError.message(error)
end

defmodule File.Stream do
  defstruct path: nil, modes: [], line_or_bytes: :line, raw: true, node: nil
end

# The file is read when the enumeration begins. No process is needed, so it also works at compile time.
defimpl Enumerable, for: File.Stream do
  def reduce(%{path: path, modes: modes, line_or_bytes: unit, raw: raw?}, command, fun) do
    bytes =
      case File.read(path) do
        {:ok, bytes} -> bytes
        {:error, reason} -> raise File.Error, reason: reason, action: "stream", path: path
      end

    bytes = binary_slice(bytes, :proplists.get_value(:read_offset, modes, 0)..-1//1)
    bytes = if :trim_bom in modes, do: String.replace_prefix(bytes, "\uFEFF", ""), else: bytes
    next = &if(&1 != "", do: :elixir_file_device.take(&1, unit, not raw?))
    Enumerable.reduce(Stream.unfold(bytes, next), command, fun)
  end

  def count(_stream), do: {:error, __MODULE__}
  def member?(_stream, _item), do: {:error, __MODULE__}
  def slice(_stream), do: {:error, __MODULE__}
end

defimpl Collectable, for: File.Stream do
  def into(%{path: path, modes: modes, raw: raw?} = stream) do
    with {:error, reason} <- File.write(path, "", modes),
         do: raise(File.Error, reason: reason, action: "stream", path: path)

    {:ok,
     fn
       :ok, {:cont, item} -> File.write!(path, if(raw?, do: item, else: to_string(item)), [:append])
       :ok, :done -> stream
       :ok, :halt -> :ok
     end}
  end
end
