defmodule Page do
  require EEx

  EEx.function_from_string(
    :def,
    :list,
    ~S"""
    <%!-- a comment with %> in it --%><h1><%= title %> "#{1}" <%% é %></h1>
    <% total = Enum.sum(items) %><%= for item <- items do %>
      <%= if item > 1 do %>big<% else %>small<% end %> <%= item %>/<%= total %><% end %>
    <%= case items do %>
      <% [] -> %>none
      <% [_ | _] -> %>some <%= Enum.map(items, fn item -> %>(<%= item %>)<% end) %>
    <% end %><% if true do %>hidden<% end %>
    """,
    [:title, :items]
  )
end

IO.write(Page.list("A", [1, 2]))
IO.write(Page.list(nil, []))
IO.inspect(EEx.eval_string("<%= @a %>-<%= b # why %>", assigns: [a: 1], b: :two))
IO.inspect(EEx.eval_string(""))

try do
  EEx.eval_string("<%= 1")
rescue
  error -> IO.inspect(error.__struct__)
end
