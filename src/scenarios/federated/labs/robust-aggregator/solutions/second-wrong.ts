/** Typical mistakes, as replacements in the second solution. */

const COLLECT = `      if (answer.ok) updates.push((answer.value as ["ok", Vector])[1]);\n`;

export default [
  {
    title: "drops only one outlier",
    language: "typescript",
    stage: "scaled-updates",
    check: "no_divergence",
    replace: [["POISONERS = 2", "POISONERS = 1"]],
  },
  {
    title: "sorts its scores without a comparison function",
    language: "typescript",
    stage: "scaled-updates",
    check: "no_divergence",
    replace: [["scored.sort((a, b) => a.score - b.score)", "scored.sort()"]],
  },
  {
    title: "keeps seven updates, however few have arrived",
    language: "typescript",
    stage: "partitions",
    check: "no_divergence",
    replace: [["updates.length - POISONERS", "9 - POISONERS"]],
  },
  {
    title: "adds the sum of the updates instead of their mean",
    language: "typescript",
    stage: "no-faults",
    check: "no_divergence",
    replace: [[" / good.length", ""]],
  },
  {
    title: "takes the mean of the updates for the new model",
    language: "typescript",
    stage: "no-faults",
    check: "model_learns",
    replace: [["(weight, i) => weight + (step[i] as number)", "(_, i) => step[i] as number"]],
  },
  {
    title: "returns the new model, but goes on with the old one",
    language: "typescript",
    stage: "no-faults",
    check: "model_learns",
    replace: [["{ ...state, model });", "state);"]],
  },
  {
    title: "uses the answer of a call that has failed",
    language: "typescript",
    stage: "partitions",
    check: "runs",
    replace: [["if (answer.ok) updates.push", "updates.push"]],
  },
  {
    title: "waits 150 ms for each trainer in turn",
    language: "typescript",
    stage: "partitions",
    check: "rounds_finish",
    replace: [["15_000", "150_000"]],
  },
  {
    title: "skips a round unless every trainer has answered",
    language: "typescript",
    stage: "partitions",
    check: "model_learns",
    replace: [
      [
        "    const good = ",
        `    if (updates.length < state.trainers.length) return reply(["ok", state.model], state);\n    const good = `,
      ],
    ],
  },
  {
    title: "never asks a trainer again that was silent once",
    language: "typescript",
    stage: "partitions",
    check: "interface",
    replace: [
      [
        COLLECT,
        `${COLLECT}      else state = { ...state, trainers: state.trainers.filter((one) => one !== trainer) };\n`,
      ],
    ],
  },
  {
    title: "reads its model from the disk under another key",
    language: "typescript",
    stage: "crashes",
    check: "model_learns",
    replace: [['ctx.diskGet("model")', 'ctx.diskGet("weights")']],
  },
];
