/** Typical mistakes, as replacements in the second solution. */

export default [
  {
    title: "keeps every outcome, so old merits never fade",
    language: "elixir",
    stage: "new-coalition",
    check: "few_mistakes",
    replace: [["Enum.take([marks | state.recent], @window)", "[marks | state.recent]"]],
  },
  {
    title: "keeps the first outcomes instead of the last",
    language: "elixir",
    stage: "new-coalition",
    check: "few_mistakes",
    replace: [["[marks | state.recent]", "state.recent ++ [marks]"]],
  },
  {
    title: "rewards agreement with the majority instead of with the outcome",
    language: "elixir",
    stage: "liars",
    check: "few_mistakes",
    replace: [
      [
        "    marks = Map.new(",
        "    right = if Enum.sum(for {_, vote} <- votes, do: sign(vote)) > 0, do: :accept, else: :reject\n    marks = Map.new(",
      ],
    ],
  },
  {
    title: "writes its scores to the disk, but never reads them",
    language: "elixir",
    stage: "crashes",
    check: "few_mistakes",
    replace: [["MABEAM.Disk.get(:recent, [])", "[]"]],
  },
  {
    title: "does not catch the exit of a call that times out",
    language: "elixir",
    stage: "partitions",
    check: "runs",
    replace: [["  catch\n    :exit, _ -> []\n", ""]],
  },
  {
    title: "asks with the default timeout of 5 s",
    language: "elixir",
    stage: "partitions",
    check: "decides_in_time",
    replace: [["{:vote, proposal}, 30)", "{:vote, proposal})"]],
  },
  {
    title: "asks one agent after another, and waits 100 ms for each",
    language: "elixir",
    stage: "partitions",
    check: "decides_in_time",
    replace: [
      [
        "Enum.map(fn voter -> Task.async(fn -> ask(voter, proposal) end) end)\n      |> Enum.flat_map(&Task.await/1)",
        "Enum.flat_map(&ask(&1, proposal))",
      ],
      ["{:vote, proposal}, 30)", "{:vote, proposal}, 100)"],
    ],
  },
  {
    title: "expects to have the votes for every outcome, also after a restart",
    language: "elixir",
    stage: "crashes",
    check: "runs",
    replace: [["Map.get(state.open, proposal, [])", "Map.fetch!(state.open, proposal)"]],
  },
  {
    title: "expects a mark for every agent, also one that was silent",
    language: "elixir",
    stage: "partitions",
    check: "runs",
    replace: [["Map.get(marks, voter, 0)", "marks[voter]"]],
  },
];
