/** Typical mistakes, as replacements in the second solution. */

export default [
  {
    title: "votes any number of times in a term",
    language: "typescript",
    stage: "split-votes",
    check: "linearizable",
    replace: [["if (state.vote !== null && state.vote !== from) return state;", ""]],
  },
  {
    title: "does not save its vote",
    language: "typescript",
    stage: "split-votes",
    check: "linearizable",
    replace: [["vote: next.vote,", "vote: null,"]],
  },
  {
    title: "does not record its vote for itself",
    language: "typescript",
    stage: "split-votes",
    check: "linearizable",
    replace: [["vote: before.node", "vote: null"]],
  },
  {
    title: "counts votes of earlier terms",
    language: "typescript",
    stage: "split-votes",
    check: "linearizable",
    replace: [["isCurrent ? onGrant(ctx, state, message) : state", "onGrant(ctx, state, message)"]],
  },
  {
    title: "commits entries of earlier terms by counting replicas",
    language: "typescript",
    stage: "earlier-terms",
    check: "linearizable",
    replace: [
      [
        "termAt(before, stored) === before.term ? applyUpTo(before, stored) : before",
        "applyUpTo(before, stored)",
      ],
    ],
  },
  {
    title: "uses acknowledgements of earlier terms",
    language: "typescript",
    stage: "second-term",
    check: "linearizable",
    replace: [["isCurrent ? onAck(ctx, state, message) : state", "onAck(ctx, state, message)"]],
  },
  {
    title: "keeps matchIndex when it is elected again",
    language: "typescript",
    stage: "second-term",
    check: "linearizable",
    replace: [["{ next, match: 0,", "{ next, match: state.progress[peer]?.match ?? 0,"]],
  },
  {
    title: "answers reads without asking a majority",
    language: "typescript",
    stage: "partitions",
    check: "linearizable",
    replace: [
      [
        'request[0] === "get") {\n    const round = before.round + 1;',
        'request[0] === "get") {\n    if (termAt(before, before.applied) === term) replyTo(ctx, from, ["ok", before.lists[request[1]] ?? []]);\n    const round = before.round + 1;',
      ],
    ],
  },
  {
    title: "does not go back when a follower rejects",
    language: "typescript",
    stage: "partitions",
    check: "operations_finish",
    replace: [["fits ? old.next : Math.min(old.next, length + 1)", "old.next"]],
  },
];
