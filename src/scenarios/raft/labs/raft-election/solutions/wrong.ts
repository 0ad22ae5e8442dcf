/** Typical mistakes, as replacements in a reference solution. */

export default [
  {
    title: "writes the term to disk, but not the vote",
    language: "elixir",
    stage: "restarts",
    check: "one_leader_per_term",
    replace: [["put(:raft, {state.term, state.voted_for})", "put(:raft, {state.term, nil})"]],
  },
  {
    title: "writes nothing to disk",
    language: "typescript",
    stage: "restarts",
    check: "terms_never_decrease",
    replace: [['ctx.diskPut("raft", durable);', ""]],
  },
  {
    title: "counts a duplicated vote twice",
    language: "typescript",
    stage: "partitions",
    check: "majority_elects",
    replace: [[" && !state.votes.includes(from)", ""]],
  },
  {
    title: "lets only n1 stand for election",
    language: "typescript",
    stage: "leader-crash",
    check: "leader_elected",
    replace: [["if (timer !== state.timer)", 'if (timer !== state.timer || state.node !== "n1")']],
  },
  {
    title: "sends heartbeats less often than followers time out",
    language: "typescript",
    stage: "no-faults",
    check: "leader_stays",
    replace: [["HEARTBEAT_US = 50_000", "HEARTBEAT_US = 200_000"]],
  },
  {
    title: "sends a heartbeat every 5 ms",
    language: "typescript",
    stage: "no-faults",
    check: "message_budget",
    replace: [["HEARTBEAT_US = 50_000", "HEARTBEAT_US = 5_000"]],
  },
  {
    title: "never starts a second election",
    language: "typescript",
    stage: "split-votes",
    check: "leader_elected",
    replace: [["if (timer !== state.timer)", 'if (timer !== state.timer || state.role === "candidate")']],
  },
  {
    title: "does not record its vote for itself",
    language: "elixir",
    stage: "split-votes",
    check: "one_leader_per_term",
    replace: [["voted_for: node()", "voted_for: nil"]],
  },
  {
    title: "counts votes of earlier terms",
    language: "elixir",
    stage: "slow-links",
    check: "majority_elects",
    replace: [
      [
        "{_type, term, from}, state) when term < state.term",
        "{type, term, from}, state) when term < state.term and type != :vote",
      ],
      ["(%{term: term} = state, term), do:", "(state, term) when term <= state.term, do:"],
    ],
  },
];
