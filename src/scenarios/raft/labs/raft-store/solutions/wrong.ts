/** Typical mistakes, as replacements in a reference solution. */

export default [
  {
    title: "answers reads from the leader's memory",
    language: "typescript",
    stage: "partitions",
    check: "linearizable",
    replace: [
      [
        "const log = [...state.log, { term",
        'if (request[0] === "get") return reply(["ok", state.lists[request[1]] ?? []], state);\nconst log = [...state.log, { term',
      ],
    ],
  },
  {
    title: "writes the term and the vote to disk, but not the log",
    language: "elixir",
    stage: "crashes",
    check: "linearizable",
    replace: [["{state.term, state.voted_for, state.log}", "{state.term, state.voted_for, %{}}"]],
  },
  {
    title: "acknowledges an append before it is committed",
    language: "typescript",
    stage: "partitions",
    check: "linearizable",
    replace: [
      [
        "const waiting = { ...state.waiting,",
        'if (request[0] === "append") replyTo(ctx, from, "ok");\nconst waiting = { ...state.waiting,',
      ],
    ],
  },
  {
    title: "votes for a candidate whose log is behind",
    language: "typescript",
    stage: "partitions",
    check: "linearizable",
    replace: [["if (!isUpToDate(state, message.lastIndex, message.lastTerm)) return state;", ""]],
  },
  {
    title: "checks that the previous entry exists, but not its term",
    language: "typescript",
    stage: "leader-changes",
    check: "linearizable",
    replace: [["termAt(state, prevIndex) !== prevTerm", "prevIndex > state.log.length"]],
  },
  {
    title: "votes by the length of the log alone",
    language: "typescript",
    stage: "leader-changes",
    check: "linearizable",
    replace: [["lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex", "(lastIndex"]],
  },
  {
    title: "truncates its log on a late message",
    language: "typescript",
    stage: "late-messages",
    check: "linearizable",
    replace: [["const next = isKnown", "const next = entries.length === 0"]],
  },
  {
    title: "keeps its callers after stepping down",
    language: "typescript",
    stage: "late-messages",
    check: "interface",
    replace: [["votedFor: null, waiting: {} }", "votedFor: null }"]],
  },
  {
    title: "applies a repeated append again",
    language: "typescript",
    stage: "unreliable-network",
    check: "appended_once",
    replace: [["if (seq <= (state.lastSeq[client] ?? 0)) return next;", ""]],
  },
  {
    title: "lets only n1 stand for election",
    language: "typescript",
    stage: "partitions",
    check: "operations_finish",
    replace: [["if (timer !== state.timer)", 'if (timer !== state.timer || state.node !== "n1")']],
  },
  {
    title: "sends a heartbeat every 4 ms",
    language: "typescript",
    stage: "no-faults",
    check: "message_budget",
    replace: [["HEARTBEAT_US = 50_000", "HEARTBEAT_US = 4_000"]],
  },
  {
    title: "votes any number of times in a term",
    language: "typescript",
    stage: "split-votes",
    check: "linearizable",
    replace: [["if ((state.votedFor ?? from) !== from) return state;", ""]],
  },
  {
    title: "writes the term and the log to disk, but not the vote",
    language: "elixir",
    stage: "split-votes",
    check: "linearizable",
    replace: [["{state.term, state.voted_for, state.log}", "{state.term, nil, state.log}"]],
  },
  {
    title: "commits entries of earlier terms by counting replicas",
    language: "typescript",
    stage: "earlier-terms",
    check: "operations_finish",
    replace: [[" && termAt(next, index) === next.term", ""]],
  },
  {
    title: "uses acknowledgements of earlier terms",
    language: "typescript",
    stage: "second-term",
    check: "linearizable",
    replace: [
      ["if (message.term < state.term)", 'if (message.term < state.term && message.type !== "accepted")'],
    ],
  },
  {
    title: "keeps matchIndex when it is elected again",
    language: "typescript",
    stage: "second-term",
    check: "linearizable",
    replace: [["nextIndex, matchIndex: {} }", "nextIndex }"]],
  },
];
