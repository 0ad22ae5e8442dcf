Registry.start_link(keys: :duplicate, name: Topics)

subscribe = fn name, topics ->
  main = self()

  task = Task.async(fn ->
    for topic <- topics, do: Registry.register(Topics, topic, name)
    send(main, :subscribed)
    {name, Enum.take_while(Stream.repeatedly(fn -> receive do: (news -> news) end), &(&1 != :end))}
  end)

  receive do: (:subscribed -> task)
end

publish = fn topic, news -> Registry.dispatch(Topics, topic, &for({pid, _} <- &1, do: send(pid, news))) end

tasks = [subscribe.(:ann, ["all", "sport"]), subscribe.(:bob, ["all", "art", "sport"])]
IO.inspect(for {_, name} <- Registry.lookup(Topics, "sport"), do: name)
IO.inspect(Registry.count_match(Topics, "sport", :bob))
for {topic, news} <- [{"sport", "goal"}, {"art", "opening"}, {"nobody", "lost"}, {"all", :end}], do: publish.(topic, news)
IO.inspect(Task.await_many(tasks))
Process.sleep(10)
IO.inspect(Registry.count(Topics))
