defmodule Account do
  use GenServer
  defstruct balance: 0, history: []

  def init(balance), do: {:ok, %Account{balance: balance}}

  def handle_call({:change, amount}, _from, %{balance: balance} = account) when balance + amount < 0,
    do: {:reply, {:error, :insufficient_funds}, account}

  def handle_call({:change, amount}, _from, account),
    do: {:reply, :ok, %{account | balance: account.balance + amount, history: [amount | account.history]}}

  def handle_call({:transfer, to, amount}, from, account) do
    with {:reply, :ok, account} <- handle_call({:change, -amount}, from, account),
         do: {:reply, GenServer.call(to, {:change, amount}), account}
  end
end

{:ok, ann} = GenServer.start_link(Account, 100)
{:ok, bob} = GenServer.start_link(Account, 5)
for amount <- [30, 80, 70], do: IO.inspect(GenServer.call(ann, {:transfer, bob, amount}))
IO.inspect(:sys.get_state(ann), charlists: :as_lists)
IO.inspect(:sys.get_state(bob), charlists: :as_lists)
