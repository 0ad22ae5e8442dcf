# A queue is `{rear, front}`, rebalanced as in OTP, because programs print it.
defmodule :queue do
  def new, do: {[], []}
  def is_queue(term), do: match?({rear, front} when is_list(rear) and is_list(front), term)
  def is_empty(queue), do: len(queue) == 0
  def len({rear, front}), do: length(rear) + length(front)
  def to_list({rear, front}), do: front ++ :lists.reverse(rear)
  def from_list(list), do: reverse(halve(list))
  def reverse({rear, front}), do: {front, rear}
  def member(item, {rear, front}), do: :lists.member(item, rear) or :lists.member(item, front)
  def join(left, {[], []}), do: left
  def join({[], []}, right), do: right

  def join({rear, front}, {later_rear, later_front}),
    do: {later_rear, front ++ :lists.reverse(rear, later_front)}

  def fold(fun, acc, queue), do: :lists.foldl(fun, acc, to_list(queue))
  def any(fun, queue), do: Enum.any?(to_list(queue), fun)
  def all(fun, queue), do: Enum.all?(to_list(queue), fun)
  def delete(item, queue), do: from_list(to_list(queue) -- [item])

  def split(count, queue),
    do: with({left, right} <- :lists.split(count, to_list(queue)), do: {from_list(left), from_list(right)})

  def filter(fun, {rear, front}) do
    kept =
      &Enum.flat_map(&1, fn item ->
        case(fun.(item),
          do: (
            true -> [item]
            false -> []
            items -> items
          )
        )
      end)

    case {kept.(front), rear |> :lists.reverse() |> kept.() |> :lists.reverse()} do
      {front, []} -> from_list(front)
      {[], rear} -> halve(rear)
      {front, rear} -> {rear, front}
    end
  end

  def unquote(:in)(item, {[_] = rear, []}), do: {[item], rear}
  def unquote(:in)(item, {rear, front}) when is_list(rear) and is_list(front), do: {[item | rear], front}
  def in_r(item, queue), do: reverse(:queue.in(item, reverse(queue)))

  def out({[], []} = queue), do: {:empty, queue}
  def out({[item], []}), do: {{:value, item}, {[], []}}

  def out({[newest | rear], []}),
    do: with([item | front] <- :lists.reverse(rear), do: {{:value, item}, {[newest], front}})

  def out({rear, [item]}), do: {{:value, item}, halve(rear)}
  def out({rear, [item | front]}), do: {{:value, item}, {rear, front}}
  def out_r(queue), do: with({result, rest} <- out(reverse(queue)), do: {result, reverse(rest)})

  def peek({_rear, [item | _]}), do: {:value, item}
  def peek(queue), do: elem(out(queue), 0)
  def peek_r(queue), do: peek(reverse(queue))
  def get(queue), do: if(is_empty(queue), do: :erlang.error(:empty), else: elem(peek(queue), 1))
  def get_r(queue), do: get(reverse(queue))
  def drop(queue), do: if(is_empty(queue), do: :erlang.error(:empty), else: elem(out(queue), 1))
  def drop_r(queue), do: reverse(drop(reverse(queue)))
  def head(queue), do: get(queue)
  def last(queue), do: get_r(queue)
  def tail(queue), do: drop(queue)
  def cons(item, queue), do: in_r(item, queue)
  def snoc(queue, item), do: :queue.in(item, queue)

  defp halve([]), do: {[], []}
  defp halve([item]), do: {[], [item]}
  defp halve([newer, older]), do: {[newer], [older]}

  defp halve(rear),
    do: with({rear, front} <- :lists.split(div(length(rear), 2), rear), do: {rear, :lists.reverse(front)})

  def daeh(queue), do: get_r(queue)
  def init(queue), do: drop_r(queue)
  def liat(queue), do: drop_r(queue)
  def delete_r(item, queue), do: reverse(delete(item, reverse(queue)))
  def delete_with_r(fun, queue), do: reverse(delete_with(fun, reverse(queue)))
  def filtermap(fun, queue), do: filter(&with({true, new} <- fun.(&1), do: [new]), queue)

  def delete_with(fun, queue) do
    index = Enum.find_index(to_list(queue), fun)
    if index, do: from_list(List.delete_at(to_list(queue), index)), else: queue
  end
end
