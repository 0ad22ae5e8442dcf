/** Typical mistakes, as replacements in a reference solution. */

export default [
  {
    title: "counts all votes equally",
    language: "elixir",
    stage: "liars",
    check: "few_mistakes",
    replace: [["do: weights[voter])", "do: 1)"]],
  },
  {
    title: "learns nothing, and sides with any minority of two or more",
    language: "typescript",
    stage: "liars",
    check: "few_mistakes",
    replace: [
      ["+= weights[voter] ?? 0", "+= 1"],
      [
        "support.accept > support.reject ?",
        "support.accept > support.reject === Math.min(support.accept, support.reject) < 2 ?",
      ],
    ],
  },
  {
    title: "follows the agent with the best record",
    language: "typescript",
    stage: "no-faults",
    check: "few_mistakes",
    replace: [
      [
        "return support.accept > support.reject ?",
        'const [best = ""] = Object.keys(votes).sort((a, b) => weights[b] - weights[a]);\n  return votes[best] === "accept" ?',
      ],
    ],
  },
  {
    title: "never forgives",
    language: "typescript",
    stage: "new-coalition",
    check: "few_mistakes",
    replace: [["FLOOR = 0.1", "FLOOR = 0"]],
  },
  {
    title: "keeps the weights in memory only",
    language: "typescript",
    stage: "crashes",
    check: "few_mistakes",
    replace: [['ctx.diskPut("weights", weights);', ""]],
  },
  {
    title: "waits 5 s for a silent agent",
    language: "typescript",
    stage: "partitions",
    check: "decides_in_time",
    replace: [[", TIMEOUT_US);", ");"]],
  },
  {
    title: "asks each agent four times, as if the votes were noisy",
    language: "typescript",
    stage: "no-faults",
    check: "message_budget",
    replace: [
      ["of Object.keys(weights))", "of Object.keys(weights).flatMap((name) => [name, name, name, name]))"],
    ],
  },
];
