# `:rpc.block_call` runs in a lasting process beside `:rex`. There are no hidden nodes, and of the environment
# of `:kernel` only `dist_auto_connect: :never` is read.
# @difference Processes

# Connections, cookies and subscriptions. natives/nodes.ts gives these functions their public names.
defmodule :elixir_net do
  def connect(node) when is_atom(node),
    do: if(Node.alive?(), do: node in Node.list(:known) or request(node, :connect), else: :ignored)

  def disconnect(node),
    do: if(Node.alive?(), do: node in Node.list() and request(node, :disconnect), else: :ignored)

  defp request(node, what) do
    ref = make_ref()
    send_request(node, {what, ref}) and receive(do: ({^ref, answer} -> answer))
  end

  # A connection to a silent node lasts until the net tick, so only an answer counts.
  def ping(node) when is_atom(node),
    do: if(Node.alive?() and :rpc.call(node, :erlang, :node, []) == node, do: :pong, else: :pang)

  def get_cookie(node \\ node()) when is_atom(node), do: if(Node.alive?(), do: cookie(node), else: :nocookie)

  def set_cookie(node \\ node(), cookie) when is_atom(node) and is_atom(cookie),
    do: if(Node.alive?(), do: put_cookie(node, cookie), else: :erlang.error(:distribution_not_started))

  def monitor_nodes(on?, options) do
    with {:ok, subscription} <- subscription(options),
         do: if(is_boolean(on?), do: subscribe(on?, subscription), else: :error)
  end

  defp subscription([]), do: {:ok, {:plain, nil, {}}}

  defp subscription(options) when is_list(options) do
    {types, others} = options |> Enum.uniq() |> Enum.split_with(&match?({:node_type, _}, &1))
    unknown = others -- [:nodedown_reason]

    cond do
      length(types) > 1 -> {:error, {:option_value_mismatch, types}}
      not Enum.all?(types, &option?/1) -> {:error, {:bad_option_value, hd(types)}}
      unknown != [] -> {:error, {:unknown_options, unknown}}
      true -> {:ok, {:list, types[:node_type], List.to_tuple(others ++ Keyword.keys(types))}}
    end
  end

  defp subscription(options) when is_map(options) do
    keys = for {key, value} <- options, value, do: key

    case Map.reject(options, &option?/1) do
      unknown when unknown == %{} -> {:ok, {:map, options[:node_type], List.to_tuple(keys)}}
      unknown -> {:error, {:unknown_options, unknown}}
    end
  end

  defp subscription(options), do: {:error, {:invalid_options, options}}

  defp option?({:node_type, type}), do: type in [:visible, :hidden, :all]
  defp option?({key, value}), do: key in [:nodedown_reason, :connection_id] and is_boolean(value)
end

# Runs a node's `:rpc.block_call`s one at a time, and outlives them. `:rex` cannot, since it must go on spawning meanwhile.
defmodule :elixir_block_call do
  def call(node, module, name, args, timeout),
    do: :rpc.call(node, :erlang, :apply, [fn -> run({module, name, args}) end, []], timeout)

  defp run(call),
    do: :elixir_service.call!(:elixir_leader.pass_to(:elixir_service.ensure(:rex_block_call, &init/0)), call)

  defp init do
    Process.flag(:trap_exit, true)
    &serve/0
  end

  defp serve do
    receive do
      {:call, from, {module, name, args}} -> :elixir_service.reply(from, result(module, name, args))
      _other -> :ok
    end

    serve()
  end

  defp result(module, name, args) do
    apply(module, name, args)
  catch
    :throw, value -> value
    :exit, reason -> {:badrpc, {:EXIT, reason}}
    :error, reason -> {:badrpc, {:EXIT, {reason, __STACKTRACE__}}}
  end
end

# `:global_group` as it is when no groups are configured.
defmodule :elixir_global_group do
  def own_nodes, do: Node.list(:known)
  def global_groups, do: :undefined
  def monitor_nodes(on?) when not is_boolean(on?), do: {:error, :not_boolean}

  # The node type keeps this subscription apart from one of `:net_kernel.monitor_nodes/1`.
  def monitor_nodes(on?) when :elixir_net.distributed?(), do: :elixir_net.subscribe(on?, {:plain, :visible, {}})
  def monitor_nodes(on?), do: :net_kernel.monitor_nodes(on?)
end
