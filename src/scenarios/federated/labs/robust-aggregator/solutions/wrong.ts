/** Typical mistakes, as replacements in a reference solution. */

export default [
  {
    title: "takes the mean",
    language: "elixir",
    stage: "scaled-updates",
    check: "no_divergence",
    replace: [["median(changes)", "Enum.sum(changes) / length(changes)"]],
  },
  {
    title: "drops updates above a fixed size and takes the mean",
    language: "typescript",
    stage: "negated-labels",
    check: "model_learns",
    replace: [
      ["POISONERS = 2", "POISONERS = 0"],
      ["if (answer.ok)", "if (answer.ok && answer.value[1].every((change) => Math.abs(change) < 3))"],
    ],
  },
  {
    title: "trims only one value at each end",
    language: "typescript",
    stage: "scaled-updates",
    check: "no_divergence",
    replace: [["POISONERS = 2", "POISONERS = 1"]],
  },
  {
    title: "ignores the updates",
    language: "elixir",
    stage: "no-faults",
    check: "model_learns",
    replace: [["apply_updates(state.model, updates)", "state.model"]],
  },
  {
    title: "keeps the model in memory only",
    language: "typescript",
    stage: "crashes",
    check: "model_learns",
    replace: [['ctx.diskPut("model", model);', ""]],
  },
  {
    title: "waits 5 s for a silent trainer",
    language: "typescript",
    stage: "partitions",
    check: "rounds_finish",
    replace: [[", TIMEOUT_US);", ");"]],
  },
  {
    title: "asks each trainer three times, as if the updates were noisy",
    language: "elixir",
    stage: "no-faults",
    check: "message_budget",
    replace: [
      [
        "    {replies, _silent} =",
        "    for _ <- 1..2, do: GenServer.multi_call(state.trainers, :trainer, {:train, state.model}, 20)\n    {replies, _silent} =",
      ],
    ],
  },
];
