/** Typical mistakes, as replacements in the second solution. */

export default [
  {
    title: "never starts a second election",
    language: "typescript",
    stage: "split-votes",
    check: "leader_elected",
    replace: [
      ["if (ticks < before.patience)", 'if (ticks < before.patience || before.role === "candidate")'],
    ],
  },
  {
    title: "does not record its vote for itself",
    language: "typescript",
    stage: "split-votes",
    check: "one_leader_per_term",
    replace: [["vote: state.node }", "vote: null }"]],
  },
  {
    title: "counts votes of earlier terms",
    language: "typescript",
    stage: "slow-links",
    check: "majority_elects",
    replace: [["if (term < state.term)", 'if (term < state.term && kind !== "grant")']],
  },
  {
    title: "votes any number of times in a term",
    language: "typescript",
    stage: "restarts",
    check: "one_leader_per_term",
    replace: [["(state.vote ?? from) === from", 'state.role === "follower"']],
  },
  {
    title: "saves the term, but not the vote",
    language: "typescript",
    stage: "restarts",
    check: "one_leader_per_term",
    replace: [['"durable", { term, vote }', '"durable", { term, vote: null }']],
  },
  {
    title: "keeps its vote in a new term",
    language: "typescript",
    stage: "leader-crash",
    check: "leader_elected",
    replace: [["term, vote: null, role", "term, role"]],
  },
  {
    title: "counts a repeated vote twice",
    language: "typescript",
    stage: "partitions",
    check: "majority_elects",
    replace: [["state.supporters.filter((peer) => peer !== from)", "state.supporters"]],
  },
  {
    title: "stays leader in a higher term",
    language: "typescript",
    stage: "restarts",
    check: "one_leader_per_term",
    replace: [['vote: null, role: "follower" }', "vote: null }"]],
  },
  {
    title: "takes half of its peers less one for a majority",
    language: "typescript",
    stage: "partitions",
    check: "majority_elects",
    replace: [
      [
        "(supporters.length + 1) * 2 > peers.length + 1",
        "supporters.length + 1 >= Math.floor((peers.length + 1) / 2)",
      ],
    ],
  },
];
