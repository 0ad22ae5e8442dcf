/** Typical mistakes, as replacements in a reference solution. */

export default [
  {
    title: "does not relay the messages of others",
    language: "elixir",
    stage: "sender-crashes",
    check: "agreement",
    replace: [[" |> enqueue(fresh)", ""]],
  },
  {
    title: "delivers copies again",
    language: "elixir",
    stage: "no-faults",
    check: "integrity",
    replace: [["deliver(fresh)", "deliver(messages)"]],
  },
  {
    title: "sends each message only once",
    language: "typescript",
    stage: "lossy-links",
    check: "agreement",
    replace: [
      [
        '"send");\n    return noreply(state);',
        '"send");\n    return noreply({ ...state, acked: Object.fromEntries(state.config.peers.map((peer) => [peer, state.delivered])) });',
      ],
    ],
  },
  {
    title: "does not deliver its own messages",
    language: "typescript",
    stage: "no-faults",
    check: "validity",
    replace: [
      ["yield* deliver(ctx, [message], state)", "{ ...state, delivered: [...state.delivered, message] }"],
    ],
  },
  {
    title: "repeats every message for ever",
    language: "typescript",
    stage: "no-faults",
    check: "message_budget",
    replace: [
      ['cast(ctx, address("broadcast", peer), ["ack", state.config.node, messages]);', ""],
      ["if (unacked.length > 0)", "for (const message of unacked)"],
      ["state.config.node, unacked]", "state.config.node, [message]]"],
    ],
  },
];
