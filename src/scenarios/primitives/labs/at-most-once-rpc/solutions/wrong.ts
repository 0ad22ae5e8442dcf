/** Typical mistakes, as replacements in a reference solution. */

export default [
  {
    title: "books every request that arrives",
    language: "typescript",
    stage: "lossy-links",
    check: "at_most_once",
    replace: [["ctx.diskGet(id) === undefined", "true"]],
  },
  {
    title: "writes to disk only after booking",
    language: "elixir",
    stage: "server-crashes",
    check: "at_most_once",
    replace: [["Disk.put(id, :unknown)", ""]],
  },
  {
    title: "uses the same ids again after a restart",
    language: "typescript",
    stage: "stub-crashes",
    check: "right_receipt",
    replace: [['ctx.diskPut("boot", boot);', ""]],
  },
  {
    title: "matches answers by their sequence number alone",
    language: "typescript",
    stage: "stub-crashes",
    check: "right_receipt",
    replace: [
      [
        "const { [id]: from, ...waiting }",
        'const { [[state.node, state.boot, id.split("/")[2]].join("/")]: from, ...waiting }',
      ],
    ],
  },
  {
    title: "never retries",
    language: "typescript",
    stage: "lossy-links",
    check: "calls_return",
    replace: [["ctx.sendAfter(RETRY_US, ctx.self, request);", ""]],
  },
  {
    title: "never stops retrying",
    language: "typescript",
    stage: "no-faults",
    check: "message_budget",
    replace: [["if (request[1] in state.waiting) ", ""]],
  },
];
