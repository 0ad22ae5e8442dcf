/** Typical mistakes, as replacements in second.ts. */

const WAIT = "const waiting = [...state.waiting, { version: data.version, request, from, result }];";
const NEW_VIEW = "return replicate(ctx, { ...state, view: message[1] });";
const SNAPSHOT = "store(ctx, state, message[2], message[3])";

export default [
  {
    title: "answers an append before the backup has it",
    language: "typescript",
    stage: "lost-messages",
    check: "linearizable",
    replace: [[WAIT, `if (result === "ok") replyTo(ctx, from, result);\n    ${WAIT}`]],
  },
  {
    title: "answers a repeated append at once, although the backup may lack it",
    language: "typescript",
    stage: "lost-messages",
    check: "linearizable",
    replace: [
      [
        WAIT,
        `if (result === "ok" && data.lists === state.data.lists) return reply("ok", state);\n    ${WAIT}`,
      ],
    ],
  },
  {
    title: "goes on alone when the backup does not answer",
    language: "typescript",
    stage: "lost-messages",
    check: "linearizable",
    replace: [
      [
        "  const backup = address(",
        `  if (waiting.length >= 5 && state.synced === view.number) return confirm(ctx, state, data.version);
  const backup = address(`,
      ],
    ],
  },
  {
    title: "keeps the clients' seqs only on the primary",
    language: "typescript",
    stage: "lost-messages",
    check: "appended_once",
    replace: [
      [
        'if (message[0] === "view")',
        'if (message[0] === "view" && state.view.primary !== ctx.nodeName) state = { ...state, data: { ...state.data, seqs: {} } };\n  if (message[0] === "view")',
      ],
    ],
  },
  {
    title: "leaves the clients' seqs out of the snapshot",
    language: "typescript",
    stage: "lost-messages",
    check: "appended_once",
    replace: [[SNAPSHOT, "store(ctx, state, message[2], { ...message[3], seqs: {} })"]],
  },
  {
    title: "sends no snapshot to a backup that has restarted",
    language: "typescript",
    stage: "failover",
    check: "linearizable",
    replace: [
      [
        NEW_VIEW,
        `{
    const { number, primary, backup } = message[1];
    const isSame = primary === state.view.primary && backup === state.view.backup && state.synced === state.view.number;
    return replicate(ctx, { ...state, view: message[1], synced: isSame ? number : state.synced });
  }`,
      ],
    ],
  },
  {
    title: "takes a snapshot only if it has more operations than its own data",
    language: "typescript",
    stage: "partitions",
    check: "linearizable",
    replace: [
      [
        SNAPSHOT,
        "store(ctx, state, message[2], message[3].version > state.data.version ? message[3] : state.data)",
      ],
    ],
  },
  {
    title: "answers reads without the backup",
    language: "typescript",
    stage: "partitions",
    check: "linearizable",
    replace: [[WAIT, `if (result !== "ok") return reply(result, state);\n    ${WAIT}`]],
  },
  {
    title: "accepts messages of any view",
    language: "typescript",
    stage: "partitions",
    check: "linearizable",
    replace: [["message[1] !== state.view.number", "false"]],
  },
  {
    title: "acknowledges a view before the backup has the data",
    language: "typescript",
    stage: "partitions",
    check: "linearizable",
    replace: [['cast(ctx, "pinger", state.synced)', 'cast(ctx, "pinger", state.view.number)']],
  },
];
