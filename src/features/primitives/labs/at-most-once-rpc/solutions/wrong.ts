/** Typical mistakes, as replacements in a reference solution. */

export default [
  {
    title: "books every request that arrives",
    language: "typescript",
    check: "at_most_once",
    replace: [["ctx.diskGet(id) === undefined", "true"]],
  },
  {
    title: "writes to disk only after booking",
    language: "elixir",
    check: "at_most_once",
    replace: [["Disk.put(id, :unknown)", ""]],
  },
  {
    title: "uses the same ids again after a restart",
    language: "typescript",
    check: "right_receipt",
    replace: [['ctx.diskPut("boot", boot);', ""]],
  },
  {
    title: "never retries",
    language: "typescript",
    check: "calls_return",
    replace: [["ctx.sendAfter(RETRY_US, ctx.self, request);", ""]],
  },
  {
    title: "never stops retrying",
    language: "typescript",
    check: "message_budget",
    replace: [["if (request[1] in state.waiting) ", ""]],
  },
];
