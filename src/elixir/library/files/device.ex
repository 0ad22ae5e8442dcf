# An open file: a process that speaks Erlang's I/O protocol, and ends with the process that opened it.
# It keeps a path and a position, so every write reaches the disk at once.
defmodule :elixir_file_device do
  @modes ~w(read write append exclusive binary charlist raw sync read_ahead delayed_write utf8 trim_bom)a

  def check(modes) do
    for mode <- modes, not known?(mode), do: :elixir.unsupported("the file mode #{inspect(mode)}")
  end

  defp known?({:encoding, encoding}), do: encoding in [:utf8, :unicode, :latin1]
  defp known?(mode) when is_tuple(mode), do: elem(mode, 0) in [:read_ahead, :delayed_write, :read_offset]
  defp known?(mode), do: mode in @modes

  def unicode?(modes), do: Enum.any?(modes, &(&1 in [:utf8, {:encoding, :utf8}, {:encoding, :unicode}]))

  # Takes each byte for a Latin-1 character.
  def widen(bytes), do: List.to_string(:binary.bin_to_list(bytes))

  defp narrow(text) do
    points = String.to_charlist(text)
    if Enum.all?(points, &(&1 < 256)), do: :erlang.list_to_binary(points)
  end

  defp recode(bytes, same, same), do: {:ok, bytes}
  defp recode(bytes, :latin1, :unicode), do: {:ok, widen(bytes)}

  defp recode(text, :unicode, :latin1),
    do: if(bytes = narrow(text), do: {:ok, bytes}, else: {:error, {:no_translation, :unicode, :latin1}})

  # The first line, bytes or characters, and the rest.
  def take(bytes, :line, _unicode?) do
    case :binary.split(bytes, "\n") do
      [line, rest] -> {String.replace_suffix(line, "\r", "") <> "\n", rest}
      [last] -> {last, ""}
    end
  end

  def take(bytes, count, unicode?) do
    size = if unicode?, do: size_of(bytes, count, 0), else: min(count, byte_size(bytes))
    {binary_part(bytes, 0, size), binary_part(bytes, size, byte_size(bytes) - size)}
  end

  defp size_of(bytes, count, size) when bytes == "" or count == 0, do: size

  defp size_of(bytes, count, size) do
    {point, rest} = String.next_codepoint(bytes)
    size_of(rest, count - 1, size + byte_size(point))
  end

  def open(path, modes) do
    check(modes)
    writes? = Enum.any?(modes, &(&1 in [:write, :append, :exclusive]))
    reads? = :read in modes or not writes?

    opened =
      cond do
        :exclusive in modes -> :elixir_file.create(path)
        :append in modes or (reads? and writes?) -> :elixir_file.append(path, "")
        writes? -> :elixir_file.write(path, "")
        true -> with {:ok, _} <- :elixir_file.read(path), do: :ok
      end

    with :ok <- opened do
      owner = self()
      encoding = if unicode?(modes), do: :unicode, else: :latin1
      file = %{path: path, position: 0, reads?: reads?, writes?: writes?, encoding: encoding, modes: modes}
      file = if :append in modes and not reads?, do: %{file | position: size(file)}, else: file

      {:ok,
       spawn(fn ->
         Process.set_label({:file, path})
         serve(file, Process.monitor(owner))
       end)}
    end
  end

  def call(device, request) when is_pid(device) do
    ref = Process.monitor(device)
    send(device, {:io_request, self(), ref, request})

    receive do
      {:io_reply, ^ref, reply} -> Process.demonitor(ref, [:flush]) && reply
      {:DOWN, ^ref, _, _, _} -> {:error, :terminated}
    end
  end

  def call(_device, _request), do: {:error, :badarg}

  defp serve(file, owner) do
    receive do
      {:io_request, from, ref, :close} ->
        send(from, {:io_reply, ref, :ok})

      {:io_request, from, ref, request} ->
        {reply, file} = answer(request, file)
        send(from, {:io_reply, ref, reply})
        serve(file, owner)

      {:DOWN, ^owner, _, _, _} ->
        :ok
    end
  end

  defp answer({:put_chars, encoding, module, name, args}, file),
    do: answer({:put_chars, encoding, apply(module, name, args)}, file)

  defp answer({:put_chars, encoding, data}, file) do
    given = if encoding == :unicode, do: IO.chardata_to_string(data), else: IO.iodata_to_binary(data)

    with {:ok, bytes} <- recode(given, encoding, file.encoding),
         position = if(:append in file.modes, do: size(file), else: file.position) do
      answer({:pwrite, position, bytes}, file)
    else
      error -> {error, file}
    end
  end

  defp answer({:get_line, encoding, _prompt}, file), do: get(file, :line, encoding)
  defp answer({:get_chars, encoding, _prompt, count}, file), do: get(file, count, encoding)

  defp answer({:read, count}, file) do
    {data, file} = get(file, count, :latin1)
    {if(is_binary(data) or is_list(data), do: {:ok, data}, else: data), file}
  end

  defp answer({:pread, position, count}, file), do: answer({:read, count}, %{file | position: position})
  defp answer({:pwrite, _position, _bytes}, %{writes?: false} = file), do: {{:error, :ebadf}, file}

  defp answer({:pwrite, position, bytes}, file),
    do: {:elixir_file.write_at(kept(file), position, bytes), %{file | position: position + byte_size(bytes)}}

  defp answer({:position, place}, file) do
    {from, offset} =
      if is_integer(place), do: {:bof, place}, else: with(atom when is_atom(atom) <- place, do: {atom, 0})

    position = offset + Map.fetch!(%{bof: 0, cur: file.position, eof: size(file)}, from)
    if position < 0, do: {{:error, :einval}, file}, else: {{:ok, position}, %{file | position: position}}
  end

  defp answer(:truncate, %{writes?: false} = file), do: {{:error, :einval}, file}

  defp answer(:truncate, file) do
    reply =
      with {:ok, bytes} <- :elixir_file.read(kept(file)),
           do:
             :elixir_file.write(
               file.path,
               binary_slice(bytes <> <<0::size(file.position * 8)>>, 0, file.position)
             )

    {reply, file}
  end

  defp answer(:sync, file), do: {:ok, file}
  defp answer(:getopts, file), do: {[binary: :charlist not in file.modes, encoding: file.encoding], file}
  defp answer(request, _file), do: :elixir.unsupported("the request #{inspect(request)} to a file")

  defp get(%{reads?: false} = file, _unit, _encoding), do: {{:error, :ebadf}, file}

  defp get(file, unit, encoding) do
    with {:ok, bytes} when byte_size(bytes) > file.position <- :elixir_file.read(kept(file)),
         ahead = binary_part(bytes, file.position, byte_size(bytes) - file.position),
         {taken, rest} = take(ahead, unit, file.encoding == :unicode),
         {:ok, data} <- recode(taken, file.encoding, encoding) do
      {shaped(data, encoding, :charlist in file.modes),
       %{file | position: byte_size(bytes) - byte_size(rest)}}
    else
      {:ok, _} -> {:eof, file}
      error -> {error, file}
    end
  end

  defp shaped(data, _encoding, false), do: data
  defp shaped(data, :unicode, true), do: String.to_charlist(data)
  defp shaped(data, :latin1, true), do: :binary.bin_to_list(data)

  defp size(file), do: file |> kept() |> :elixir_file.info() |> elem(1) |> elem(1)

  # On Unix an open file outlives its name.
  defp kept(%{path: path}) do
    if File.regular?(path),
      do: path,
      else: :elixir.unsupported("using an open file that was removed or renamed")
  end
end
