defmodule Html do
  @tags ~w(div h1 ul li)a

  defmacro markup(do: body) do
    Macro.postwalk(body, fn
      {name, _, args} when name in @tags and is_list(args) ->
        {content, attributes} = args |> List.flatten() |> Keyword.pop(:do)
        quote do: Html.tag(unquote(name), unquote(attributes), unquote(content))

      {:__block__, _, children} ->
        children

      other ->
        other
    end)
  end

  def tag(name, attributes, content), do: ["<#{name}", for({key, value} <- attributes, do: ~s( #{key}="#{value}")), ?>, content, "</#{name}>"]
end

defmodule Page do
  require Html

  def render(items) do
    Html.markup do
      div class: "list", id: length(items) do
        h1 do: "Shopping"
        ul do: for(item <- items, do: li(do: String.capitalize(item)))
      end
    end
  end
end

IO.puts(Page.render(~w(äpfel bread)))
