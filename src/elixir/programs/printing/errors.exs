defmodule Picky do
  defstruct [:a]
  def only_one(1), do: :ok
  def set(other), do: %Picky{other | a: 1}
end

hide = fn value -> Enum.at([value], 0) end

attempts = [
  fn -> hide.(1).a end,
  fn -> hide.(%{b: 1}).a end,
  fn -> Picky.set(hide.(%{})) end,
  fn -> hide.(1) and true end,
  fn -> not hide.(1) end,
  fn -> {_} = hide.(Enum.to_list(1..40)) end,
  fn -> with {:ok, _} <- hide.(1), do: 1, else: (2 -> 1) end,
  fn -> hide.(1).() end,
  fn -> hide.(&Enum.sum/1).(1, 2) end,
  fn -> "a" <> hide.(1) end,
  fn -> hide.(1).foo() end,
  fn -> hide.(:a)..2//1 end,
  fn -> hide.(1) / hide.(0) end,
  fn -> hd(hide.([])) end,
  fn -> elem(hide.({1}), 1) end,
  fn -> hide.(1) ++ [] end,
  fn -> Picky.only_one(hide.(2)) end,
  fn -> hide.(Picky).missing(1) end,
  fn -> hide.(Nowhere).run() end,
  fn -> Enum.map(hide.(1), & &1) end,
  fn -> to_string(hide.(struct(Picky))) end,
  fn -> Keyword.fetch!([a: 1], :b) end,
  fn -> Enum.fetch!([1], 3) end,
  fn -> struct!(Picky, b: 1) end,
  fn -> hide.([1])[0] end,
  fn -> hide.([1])["a"] end,
  fn -> hide.(struct(Picky))[:a] end,
  fn -> :erlang.error({:own, 1}) end,
  fn -> throw(:ball) end,
  fn -> exit({:shutdown, :done}) end,
  fn -> exit({:timeout, {GenServer, :call, [:name, :ping, 5]}}) end
]

for attempt <- attempts do
  try do
    attempt.()
  catch
    kind, reason -> IO.puts(Exception.format_banner(kind, reason, __STACKTRACE__))
  end
end
