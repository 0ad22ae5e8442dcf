/** Typical mistakes, as replacements in the second solution. */

const SAVE = `    ctx.diskPut("log", log);\n`;
const FIRST_PULL = `    ctx.send(ctx.self, "pull");\n`;
const NEXT_PULL = `    ctx.sendAfter(PULL_US, ctx.self, "pull");\n`;

export default [
  {
    title: "applies an addition as often as it arrives",
    language: "typescript",
    stage: "lossy-links",
    check: "plausible_reads",
    replace: [["message[1].filter(({ origin, seq }) => !has(state.log, origin, seq))", "message[1]"]],
  },
  {
    title: "does not set its timer again",
    language: "typescript",
    stage: "lossy-links",
    check: "convergence",
    replace: [[NEXT_PULL, ""]],
  },
  {
    title: "tells additions apart by their number alone",
    language: "typescript",
    stage: "no-faults",
    check: "convergence",
    replace: [["one.origin === origin && one.seq === seq", "one.seq === seq"]],
  },
  {
    title: "takes the highest number that it has seen for its version, despite gaps",
    language: "typescript",
    stage: "partitions",
    check: "convergence",
    replace: [
      [
        "  while (has(log, origin, seq + 1)) seq++;",
        "  for (const one of log) if (one.origin === origin) seq = Math.max(seq, one.seq);",
      ],
    ],
  },
  {
    title: "numbers its additions from 1 again after a restart",
    language: "typescript",
    stage: "crashes",
    check: "convergence",
    replace: [["seq: versionOf(log, config.node)", "seq: 0"]],
  },
  {
    title: "saves the log from before the addition",
    language: "typescript",
    stage: "crashes",
    check: "convergence",
    replace: [[SAVE, `    ctx.diskPut("log", state.log);\n`]],
  },
  {
    title: "saves its log on a timer, after it has acknowledged",
    language: "typescript",
    stage: "crashes",
    check: "convergence",
    replace: [
      [SAVE, ""],
      [NEXT_PULL, `    ctx.diskPut("log", state.log);\n${NEXT_PULL}`],
      ["PULL_US = 200_000", "PULL_US = 50_000"],
    ],
  },
  {
    title: "starts its timer with the first addition, and so not after a restart",
    language: "typescript",
    stage: "crashes",
    check: "convergence",
    replace: [
      [FIRST_PULL, ""],
      [
        SAVE,
        `${SAVE}    if (ctx.tableExists("pulling") === false) {\n ctx.tableNew("pulling");\n${FIRST_PULL}}\n`,
      ],
    ],
  },
  {
    title: "repairs only when an addition arrives, so the last one can stay lost",
    language: "typescript",
    stage: "partitions",
    check: "convergence",
    replace: [
      [NEXT_PULL, ""],
      [SAVE, SAVE + FIRST_PULL],
    ],
  },
  {
    title: "starts another timer with every addition",
    language: "typescript",
    stage: "no-faults",
    check: "message_budget",
    replace: [
      [SAVE, SAVE + FIRST_PULL],
      ["PULL_US = 200_000", "PULL_US = 100_000"],
    ],
  },
];
