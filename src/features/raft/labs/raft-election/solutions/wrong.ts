/** Typical mistakes, as replacements in a reference solution. */

export default [
  {
    title: "writes the term to disk, but not the vote",
    language: "elixir",
    check: "one_leader_per_term",
    replace: [["put(:raft, {state.term, state.voted_for})", "put(:raft, {state.term, nil})"]],
  },
  {
    title: "writes nothing to disk",
    language: "typescript",
    check: "terms_never_decrease",
    replace: [['ctx.diskPut("raft", durable);', ""]],
  },
  {
    title: "counts a duplicated vote twice",
    language: "typescript",
    check: "majority_elects",
    replace: [[" && !state.votes.includes(from)", ""]],
  },
  {
    title: "lets only n1 stand for election",
    language: "typescript",
    check: "leader_elected",
    replace: [["if (timer !== state.timer)", 'if (timer !== state.timer || state.node !== "n1")']],
  },
  {
    title: "sends heartbeats less often than followers time out",
    language: "typescript",
    check: "leader_stays",
    replace: [["HEARTBEAT_US = 50_000", "HEARTBEAT_US = 200_000"]],
  },
  {
    title: "sends a heartbeat every 5 ms",
    language: "typescript",
    check: "message_budget",
    replace: [["HEARTBEAT_US = 50_000", "HEARTBEAT_US = 5_000"]],
  },
];
