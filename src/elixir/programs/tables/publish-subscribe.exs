topics = :ets.new(:topics, [:bag, :public])
parent = self()

for {name, subjects} <- [ann: [:news, :sport], bob: [:news], cy: []] do
  pid = spawn(fn -> for _ <- subjects, do: receive(do: (message -> send(parent, {name, message}))) end)
  for subject <- subjects, do: :ets.insert(topics, {subject, pid})
end

for subject <- [:news, :sport, :weather], {_, pid} <- :ets.lookup(topics, subject), do: send(pid, subject)
IO.inspect(Enum.sort(for _ <- 1..3, do: receive(do: (delivery -> delivery))))

# Deleting while folding visits each row once.
IO.inspect(:ets.foldl(fn row, count -> :ets.delete_object(topics, row) && count + 1 end, 0, topics))
IO.inspect(:ets.info(topics, :size))
