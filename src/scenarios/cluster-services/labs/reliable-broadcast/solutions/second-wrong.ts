/** Typical mistakes, as replacements in second.ts. */

const FRESH = "const fresh = news.filter((one) => lacks(state.delivered, one));";
const LATE_ORPHANS = "fresh.filter(({ origin }) => state.suspected.includes(origin))";
const SUSPECT = "return noreply(enqueue({ ...state, suspected: [...state.suspected, node] }, orphans));";
const ACKNOWLEDGED = "{ ...state.outboxes, [from]: outbox }";

export default [
  {
    title: "lets one peer's acknowledgement count for all",
    language: "typescript",
    stage: "lossy-links",
    check: "agreement",
    replace: [
      [
        ACKNOWLEDGED,
        "Object.fromEntries(Object.entries(state.outboxes).map(([peer, all]) => [peer, all.filter((one) => lacks(news, one))]))",
      ],
    ],
  },
  {
    title: "empties the whole outbox on any acknowledgement",
    language: "typescript",
    stage: "lossy-links",
    check: "agreement",
    replace: [[ACKNOWLEDGED, "{ ...state.outboxes, [from]: [] }"]],
  },
  {
    title: "remembers only the last eight deliveries",
    language: "typescript",
    stage: "partition",
    check: "integrity",
    replace: [["[...state.delivered, ...news]", "[...state.delivered, ...news].slice(-8)"]],
  },
  {
    title: "stops sending to a node that was only cut off",
    language: "typescript",
    stage: "partition",
    check: "agreement",
    replace: [["if (outbox.length > 0)", "if (outbox.length > 0 && !state.suspected.includes(peer))"]],
  },
  {
    title: "gives a message up after twenty attempts",
    language: "typescript",
    stage: "partition",
    check: "agreement",
    replace: [
      ["[...outbox, ...news]", "[...outbox, ...news.map((one) => ({ ...one, attempts: 0 }))]"],
      [
        "      return noreply(state);\n    }\n    if (tag !==",
        `      const counted = (all) => all.map((one) => ({ ...one, attempts: one.attempts + 1 })).filter((one) => one.attempts < 20);
      return noreply({ ...state, outboxes: Object.fromEntries(Object.entries(state.outboxes).map(([peer, all]) => [peer, counted(all)])) });
    }
    if (tag !==`,
      ],
    ],
  },
  {
    title: "relays only the last message of a crashed sender",
    language: "typescript",
    stage: "sender-crashes",
    check: "agreement",
    replace: [["origin === node);", "origin === node).slice(-1);"]],
  },
  {
    title: "relays once, without waiting for acknowledgements",
    language: "typescript",
    stage: "two-crashes",
    check: "agreement",
    replace: [
      [
        SUSPECT,
        `for (const peer of Object.keys(state.outboxes)) cast(ctx, address("broadcast", peer), ["batch", ctx.nodeName, orphans]);
    return noreply({ ...state, suspected: [...state.suspected, node] });`,
      ],
    ],
  },
  {
    title: "does not relay what arrives after its origin has crashed",
    language: "typescript",
    stage: "two-crashes",
    check: "agreement",
    replace: [[LATE_ORPHANS, "[]"]],
  },
  {
    title: "sends messages one by one, and takes one for a copy if it has a later one of the same origin",
    language: "typescript",
    stage: "lossy-links",
    check: "agreement",
    replace: [
      ["if (outbox.length > 0)", "for (const one of outbox)"],
      ["ctx.nodeName, outbox]", "ctx.nodeName, [one]]"],
      [
        FRESH,
        "const fresh = news.filter((one) => !state.delivered.some((old) => old.origin === one.origin && old.message >= one.message));",
      ],
    ],
  },
];
