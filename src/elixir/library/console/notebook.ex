# A notebook's cells share the console's process and its dictionary, also in a branching section. Their variables outlast
# the crash of a linked process. A module stays loaded when its cell no longer defines it, and another cell may define it again.
# @difference Console

# Chooses the variables, aliases and imports for a notebook's cell, by the first line of its entry (dashboard/tools/notebook/cell-entries.ts).
defmodule :elixir_notebook do
  # `saved` has what each cell has defined, as `{variables, directives}`. `branch` is 0 in the main flow.
  def new, do: %{cell: 0, branch: 0, saved: %{}}

  # The entry before this one was a cell. The prompt has the newest value of every variable.
  def enter(%{left: {prompt, newest}} = notebook, source, session) do
    defined = if newest_result(session) == newest, do: {%{}, nil}, else: defined_in(session)
    notebook = %{Map.delete(notebook, :left) | branch: 0, saved: Map.put(notebook.saved, notebook.cell, defined)}
    enter(notebook, source, %{session | context: merge(prompt, defined)})
  end

  def enter(notebook, "# Cell " <> text, session) do
    case Regex.run(~r/\A(\d+)(?:, in branch (\d+) from cell (\d+))?\n/, text, capture: :all_but_first) do
      nil -> start(notebook, Regex.run(~r/\A(\d+) \((.*)\)/, text, capture: :all_but_first), session)
      numbers -> switch(notebook, Enum.map(numbers, &String.to_integer/1), session)
    end
  end

  def enter(notebook, _source, session), do: {notebook, session}

  defp start(notebook, nil, session), do: {notebook, session}

  # `place` is a text such as "in a branch, after 1-3, 7".
  defp start(notebook, [cell, place], session) do
    ranges = for range <- Regex.scan(~r/(\d+)(?:-(\d+))?/, place), do: Enum.map(tl(range), &String.to_integer/1)
    parent? = fn cell -> Enum.any?(ranges, &(cell >= hd(&1) and cell <= List.last(&1))) end
    parents = for cell <- Enum.sort(Map.keys(notebook.saved)), parent?.(cell), do: notebook.saved[cell]
    branch = if String.starts_with?(place, "in a branch"), do: 1, else: 0
    left = {session.context, newest_result(session)}

    {Map.merge(notebook, %{cell: String.to_integer(cell), branch: branch, left: left}),
     %{session | context: Enum.reduce(parents, {%{}, -1}, &merge(&2, &1))}}
  end

  # An entry that fails adds no result.
  defp newest_result(%{results: [{number, _} | _]}), do: number
  defp newest_result(_session), do: nil

  defp defined_in(session) do
    {names, redirected?} = :elixir_console.cell_changes()
    {variables, directives} = session.context
    {Map.take(variables, names), if(redirected?, do: directives)}
  end

  defp merge({variables, directives}, {newer, newer_directives}),
    do: {Map.merge(variables, newer), newer_directives || directives}

  # In the entries of release 0.5.0, a cell sees the newest variables of its branch. `saved` then has a session for the
  # end of each cell, and for each branch that was left.
  defp switch(notebook, [cell], session), do: switch(notebook, [cell, 0, 0], session)

  defp switch(notebook, [cell, branch, from], session) do
    own = Map.take(session, [:context])
    saved = Map.merge(notebook.saved, %{{:cell, notebook.cell} => own, {:branch, notebook.branch} => own})
    next = saved[{:branch, branch}] || saved[{:cell, from}] || own
    {%{cell: cell, branch: branch, saved: saved}, Map.merge(session, next)}
  end
end
