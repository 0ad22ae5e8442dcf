# Every stream is a `resource/3`: a state that gives some items at each step. One that reads another enumerable holds a
# cursor on it, and takes the next item only when its own reader asks for more.
defmodule Stream do
  defstruct enum: nil, funs: [], accs: [], done: nil

  ## Sources

  # Besides Elixir's results, `next` may give `{:last, items, state}`, after which it is not called again.
  def resource(start, next, finish), do: &emit([], {:open, start.()}, &1, {next, finish, &2})

  defp emit(_items, {_, state}, {:halt, acc}, {_, finish, _}), do: close(state, finish, {:halted, acc})
  defp emit(items, source, {:suspend, acc}, funs), do: {:suspended, acc, &emit(items, source, &1, funs)}
  defp emit([], {:ended, state}, {:cont, acc}, {_, finish, _}), do: close(state, finish, {:halted, acc})

  defp emit([], {:open, state}, command, {next, finish, _} = funs) do
    case guarded(without_cursor(state), finish, next, state) do
      {:halt, state} -> emit([], {:ended, state}, command, funs)
      {:last, items, state} -> emit(pending(items), {:ended, state}, command, funs)
      {items, state} -> emit(pending(items), {:open, state}, command, funs)
    end
  end

  defp emit([item | rest], {_, state} = source, {:cont, acc}, {_, finish, reducer} = funs),
    do: emit(rest, source, guarded(state, finish, &reducer.(item, &1), acc), funs)

  defp emit({:lazy, enumerable}, {_, state} = source, command, {_, finish, reducer} = funs) do
    tagged = fn item, {_, acc} -> with({tag, acc} <- reducer.(item, acc), do: {tag, {tag, acc}}) end

    drain(
      &guarded(state, finish, fn command -> Enumerable.reduce(enumerable, command, tagged) end, &1),
      source,
      command,
      funs
    )
  end

  # The inner reduction carries the reader's last command, to tell its halt from the enumerable's own end.
  defp drain(continue, source, {tag, acc}, funs) do
    case continue.({tag, {tag, acc}}) do
      {:suspended, {_, acc}, continue} -> {:suspended, acc, &drain(continue, source, &1, funs)}
      {_, {last, acc}} -> emit([], source, {if(:halt in [tag, last], do: :halt, else: :cont), acc}, funs)
    end
  end

  defp pending(items) when is_list(items), do: items
  defp pending(enumerable), do: {:lazy, enumerable}

  defp close(state, finish, result) do
    finish.(state)
    result
  end

  defp guarded(state, finish, fun, argument) do
    fun.(argument)
  catch
    kind, reason ->
      finish.(state)
      :erlang.raise(kind, reason, __STACKTRACE__)
  end

  # A step that raises has closed its cursors itself.
  defp without_cursor({Stream, _cursor, acc}), do: {Stream, nil, acc}
  defp without_cursor(state), do: state

  def unfold(initial, fun) do
    resource(
      fn -> initial end,
      &with({item, next} <- fun.(&1), do: {[item], next}, else: (nil -> {:halt, &1})),
      & &1
    )
  end

  def repeatedly(fun) when is_function(fun, 0), do: unfold(nil, &{fun.(), &1})

  def iterate(first, fun),
    do:
      unfold({}, fn
        {} -> {first, {first}}
        {last} -> with(next = fun.(last), do: {next, {next}})
      end)

  def duplicate(item, count) when is_integer(count) and count >= 0,
    do: unfold(count, &if(&1 > 0, do: {item, &1 - 1}))

  def from_index(offset \\ 0)
  def from_index(offset) when is_integer(offset), do: unfold(offset, &{&1, &1 + 1})
  def from_index(fun) when is_function(fun, 1), do: unfold(0, &{fun.(&1), &1 + 1})

  def interval(ms),
    do:
      unfold(0, fn count ->
        Process.sleep(ms)
        {count, count + 1}
      end)

  def timer(ms), do: take(interval(ms), 1)

  def cycle([]), do: raise(ArgumentError, "cannot cycle over an empty enumerable")

  def cycle(enumerable) do
    next = fn {Stream, cursor, is_first} ->
      case advance(cursor) do
        {item, cursor} -> {[item], {Stream, cursor, false}}
        :done when is_first -> raise ArgumentError, "cannot cycle over an empty enumerable"
        :done -> {[], {Stream, open(enumerable), true}}
      end
    end

    resource(fn -> {Stream, open(enumerable), true} end, next, &abandon(elem(&1, 1)))
  end

  ## Cursors

  defp open(list) when is_list(list), do: list
  defp open(enumerable), do: {:unread, enumerable}

  defp advance([item | rest]), do: {item, rest}
  defp advance([]), do: :done

  defp advance({:unread, enumerable}),
    do: advance(&Enumerable.reduce(enumerable, &1, fn item, _ -> {:suspend, {item}} end))

  defp advance(continue) do
    case continue.({:cont, nil}) do
      {:suspended, {item}, continue} -> {item, continue}
      {_, {item}} -> {item, []}
      {_, nil} -> :done
    end
  end

  defp abandon(continue) when is_function(continue), do: continue.({:halt, nil})
  defp abandon({:unread, enumerable}), do: Enumerable.reduce(enumerable, {:halt, nil}, &{:halt, {&1, &2}})
  defp abandon(_cursor), do: :ok

  ## Transformations

  def transform(enumerable, acc, reducer), do: transform(enumerable, fn -> acc end, reducer, & &1)

  def transform(enumerable, start, reducer, finish),
    do: transform(enumerable, start, reducer, &{[], &1}, finish)

  def transform(enumerable, start, reducer, last, finish) do
    next = fn {Stream, cursor, acc} ->
      case advance(cursor) do
        {item, cursor} ->
          step(cursor, reducer, item, acc)

        :done ->
          with {items, acc} <- last.(acc),
               do: {:last, if(items == :halt, do: [], else: items), {Stream, nil, acc}}
      end
    end

    close = fn {Stream, cursor, acc} ->
      abandon(cursor)
      finish.(acc)
    end

    resource(fn -> {Stream, open(enumerable), start.()} end, next, close)
  end

  # A transformation as a `%Stream{}`, for the functions that return one in Elixir.
  defp stage(enumerable, acc, reducer), do: staged(enumerable, &transform(&1, acc, reducer))
  defp staged(enumerable, build), do: %Stream{enum: enumerable, funs: [&build.(&1).(&2, &3)]}

  defp step(cursor, reducer, item, acc) do
    case reducer.(item, acc) do
      {:last, items, acc} -> {:last, items, {Stream, cursor, acc}}
      {items, acc} -> {items, {Stream, cursor, acc}}
    end
  catch
    kind, reason ->
      abandon(cursor)
      :erlang.raise(kind, reason, __STACKTRACE__)
  end

  # Those without a state of their own wrap the reader's function, which needs no cursor.
  defp wrapping(enumerable, wrap),
    do: %Stream{enum: enumerable, funs: [&Enumerable.reduce(&1, &2, wrap.(&3))]}

  def map(enumerable, fun) when is_function(fun, 1),
    do: wrapping(enumerable, fn next -> &next.(fun.(&1), &2) end)

  def each(enumerable, fun), do: map(enumerable, &tap(&1, fun))
  def reject(enumerable, fun), do: filter(enumerable, &(!fun.(&1)))

  def filter(enumerable, fun) when is_function(fun, 1),
    do: wrapping(enumerable, fn next -> &if(fun.(&1), do: next.(&1, &2), else: {:cont, &2}) end)

  def flat_map(enumerable, fun), do: transform(enumerable, nil, &{fun.(&1), &2})
  def concat(enumerables), do: flat_map(enumerables, & &1)
  def concat(left, right), do: concat([left, right])
  def run(enumerable), do: Enum.each(enumerable, & &1)

  defp counting(enumerable, fun), do: stage(enumerable, 0, &{fun.(&1, &2), &2 + 1})

  def with_index(enumerable, offset \\ 0)
  def with_index(enumerable, fun) when is_function(fun, 2), do: counting(enumerable, &[fun.(&1, &2)])
  def with_index(enumerable, offset) when is_integer(offset), do: counting(enumerable, &[{&1, &2 + offset}])

  def intersperse(enumerable, separator),
    do: transform(enumerable, [], &{&2 ++ [&1], [separator]})

  def take_every(_enumerable, 0), do: map([], & &1)

  def take_every(enumerable, nth) when is_integer(nth) and nth > 0,
    do: counting(enumerable, &if(rem(&2, nth) == 0, do: [&1], else: []))

  def drop_every(enumerable, nth) when is_integer(nth) and nth >= 0,
    do: counting(enumerable, &if(nth > 0 and rem(&2, nth) == 0, do: [], else: [&1]))

  def map_every(enumerable, nth, fun) when is_integer(nth) and nth >= 0,
    do: counting(enumerable, &[if(nth > 0 and rem(&2, nth) == 0, do: fun.(&1), else: &1)])

  def take(_enumerable, 0), do: map([], & &1)

  def take(enumerable, count) when is_integer(count) and count < 0,
    do: flat_map([enumerable], &Enum.take(&1, count))

  def take(enumerable, count) when is_integer(count),
    do: stage(enumerable, count, &if(&2 == 1, do: {:last, [&1], 0}, else: {[&1], &2 - 1}))

  def drop(enumerable, count) when is_integer(count) and count >= 0,
    do: counting(enumerable, &if(&2 < count, do: [], else: [&1]))

  def drop(enumerable, count) when is_integer(count),
    do:
      stage(
        enumerable,
        [],
        &if(length(&2) < -count, do: {[], &2 ++ [&1]}, else: {[hd(&2)], tl(&2) ++ [&1]})
      )

  def take_while(enumerable, fun), do: stage(enumerable, nil, &{if(fun.(&1), do: [&1], else: :halt), &2})

  def drop_while(enumerable, fun),
    do: stage(enumerable, true, &if(&2 && fun.(&1), do: {[], true}, else: {[&1], false}))

  def scan(enumerable, fun),
    do:
      stage(enumerable, [], fn
        item, [] -> {[item], [item]}
        item, [acc] -> twice([fun.(item, acc)])
      end)

  def scan(enumerable, acc, fun), do: stage(enumerable, [acc], &twice([fun.(&1, hd(&2))]))
  defp twice(value), do: {value, value}

  def uniq(enumerable), do: uniq_by(enumerable, & &1)

  def uniq_by(enumerable, fun) do
    stage(enumerable, %{}, fn item, seen ->
      key = fun.(item)
      if is_map_key(seen, key), do: {[], seen}, else: {[item], :maps.put(key, true, seen)}
    end)
  end

  def dedup(enumerable), do: dedup_by(enumerable, & &1)

  def dedup_by(enumerable, fun) do
    stage(enumerable, nil, fn item, last ->
      key = {fun.(item)}
      {if(key === last, do: [], else: [item]), key}
    end)
  end

  def chunk_while(enumerable, acc, chunk_fun, after_fun) do
    emitted = fn
      {:cont, chunk, acc} -> {[chunk], acc}
      {:cont, acc} -> {[], acc}
    end

    reducer = fn item, acc ->
      case chunk_fun.(item, acc) do
        {:halt, acc} -> with {chunks, acc} <- emitted.(after_fun.(acc)), do: {:last, chunks, acc}
        result -> emitted.(result)
      end
    end

    last = &emitted.(after_fun.(&1))
    staged(enumerable, &transform(&1, fn -> acc end, reducer, last, fn acc -> acc end))
  end

  def chunk_by(enumerable, fun) do
    add = fn item, current ->
      case {fun.(item), current} do
        {key, nil} -> {:cont, {key, [item]}}
        {key, {key, items}} -> {:cont, {key, [item | items]}}
        {key, {_, items}} -> {:cont, :lists.reverse(items), {key, [item]}}
      end
    end

    chunk_while(enumerable, nil, add, fn
      nil -> {:cont, nil}
      {_, items} -> {:cont, :lists.reverse(items), nil}
    end)
  end

  def chunk_every(enumerable, count), do: chunk_every(enumerable, count, count)

  # `size` is negative while items between two chunks are skipped.
  def chunk_every(enumerable, count, step, leftover \\ [])
      when is_integer(count) and count > 0 and is_integer(step) and step > 0 do
    add = fn
      _item, {[], size} when size < 0 ->
        {:cont, {[], size + 1}}

      item, {items, size} when size + 1 < count ->
        {:cont, {[item | items], size + 1}}

      item, {items, _} ->
        {:cont, :lists.reverse([item | items]),
         {Enum.take([item | items], max(count - step, 0)), count - step}}
    end

    rest = fn
      {items, _} when items == [] or leftover == :discard -> {:cont, nil}
      {items, size} -> {:cont, :lists.reverse(items, Enum.take(leftover, count - size)), nil}
    end

    chunk_while(enumerable, {[], 0}, add, rest)
  end

  def into(enumerable, collectable, fun \\ & &1) do
    add = fn item, {acc, collector} -> {[item], {collector.(acc, {:cont, fun.(item)}), collector}} end

    transform(enumerable, fn -> Collectable.into(collectable) end, add, fn {acc, collector} ->
      collector.(acc, :done)
    end)
  end

  def zip(left, right), do: zip([left, right])
  def zip(enumerables), do: zip_with(enumerables, &:erlang.list_to_tuple/1)
  def zip_with(left, right, fun), do: zip_with([left, right], fn [a, b] -> fun.(a, b) end)

  # As in Elixir, a step that raises halts each source from where it stood before that step.
  def zip_with(enumerables, fun) do
    start = fn -> Enum.map(enumerables, &open/1) end

    resource(
      start,
      fn
        [] -> {:halt, []}
        cursors -> advance_all(cursors, [], [], fun)
      end,
      &Enum.each(&1, fn cursor -> abandon(cursor) end)
    )
  end

  defp advance_all([], items, moved, fun), do: {[fun.(:lists.reverse(items))], :lists.reverse(moved)}

  defp advance_all([cursor | rest], items, moved, fun) do
    case advance(cursor) do
      {item, cursor} -> advance_all(rest, [item | items], [cursor | moved], fun)
      :done -> {:halt, :lists.reverse(moved, rest)}
    end
  end

  # Deprecated, and still found in older code.
  def chunk(enumerable, count), do: chunk(enumerable, count, count)
  def chunk(enumerable, count, step, pad \\ nil), do: chunk_every(enumerable, count, step, pad || :discard)
  def filter_map(enumerable, keeps?, fun), do: enumerable |> filter(keeps?) |> map(fun)
  def uniq(enumerable, fun), do: uniq_by(enumerable, fun)
end
