# A notebook's cells share the console's process. A branching section has its own variables, aliases and imports,
# but not its own process. A cell that runs again sees the newest variables, and they outlast the crash of a linked process.
# @difference Console

# Chooses the variables for a notebook's cell, by the first line of its entry (web/notebook/cell-entries.ts).
defmodule :elixir_notebook do
  # `saved` has a session for the end of each cell, and for each branch that was left. Branch 0 is the main flow.
  def new, do: %{cell: 0, branch: 0, saved: %{}}

  def enter(notebook, "# Cell " <> text, session) do
    case Regex.run(~r/\A(\d+)(?:, in branch (\d+) from cell (\d+))?\n/, text, capture: :all_but_first) do
      nil -> {notebook, session}
      numbers -> switch(notebook, Enum.map(numbers, &String.to_integer/1), session)
    end
  end

  def enter(notebook, _source, session), do: {notebook, session}

  defp switch(notebook, [cell], session), do: switch(notebook, [cell, 0, 0], session)

  defp switch(notebook, [cell, branch, from], session) do
    own = Map.take(session, [:names, :values])
    saved = Map.merge(notebook.saved, %{{:cell, notebook.cell} => own, {:branch, notebook.branch} => own})
    next = saved[{:branch, branch}] || saved[{:cell, from}] || own
    {%{cell: cell, branch: branch, saved: saved}, Map.merge(session, next)}
  end
end
