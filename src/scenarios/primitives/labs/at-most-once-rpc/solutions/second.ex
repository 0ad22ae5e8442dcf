# A process for each call on both sides. Ids are random, and the server keeps all answers in one record on its disk.
defmodule RPC do
  use GenServer
  use MABEAM.Lab, id: "at-most-once-rpc"
  alias MABEAM.Disk

  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :rpc)

  @impl true
  def init(_config) do
    # A booking that a crash interrupted may or may not have been made.
    answers =
      Map.new(Disk.get(:answers, %{}), fn
        {id, :booking} -> {id, :unknown}
        answered -> answered
      end)

    {:ok, answers}
  end

  @impl true
  def handle_call({:charge, amount}, from, answers) do
    id = :crypto.strong_rand_bytes(16)
    spawn_link(fn -> GenServer.reply(from, ask(id, amount, 1)) end)
    {:noreply, answers}
  end

  @impl true
  def handle_info({:request, id, amount, caller}, answers) do
    case answers do
      %{^id => :booking} ->
        {:noreply, answers}

      %{^id => answer} ->
        send(caller, {:answer, answer})
        {:noreply, answers}

      %{} ->
        answers = save(answers, id, :booking)
        spawn_link(fn -> book(id, amount, caller) end)
        {:noreply, answers}
    end
  end

  def handle_info({:booked, id, receipt, caller}, answers) do
    answers = save(answers, id, {:ok, receipt})
    send(caller, {:answer, {:ok, receipt}})
    {:noreply, answers}
  end

  defp ask(id, amount, attempt) do
    send({:rpc, :n1}, {:request, id, amount, self()})

    receive do
      {:answer, answer} -> answer
    after
      min(50 * attempt, 200) -> ask(id, amount, attempt + 1)
    end
  end

  defp book(id, amount, caller) do
    receipt = GenServer.call(:ledger, {:charge, amount})
    send(:rpc, {:booked, id, receipt, caller})
  end

  defp save(answers, id, answer) do
    answers = Map.put(answers, id, answer)
    Disk.put(:answers, answers)
    answers
  end
end
