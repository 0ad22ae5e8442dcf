/** A leader of two servers removes or demotes itself, and loses leadership before the other one has the entry. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { ScriptRun } from "./index.ts";

const FILES = ["raft-leader-removes-itself.jsonl", "raft-leader-removes-itself-no-crash.jsonl"];
const CHANGES = [
  { change: "r1", learners: [] },
  { change: "l1", learners: [1] },
];

test.each(FILES.flatMap((file) => CHANGES.map((change) => ({ file, ...change }))))(
  "server 2 leads in the end: $file with $change",
  ({ file, change, learners }) => {
    const script = readFileSync(new URL(`./scripts/${file}`, import.meta.url), "utf8");
    const run = new ScriptRun();
    const lines = script.replace('"r1"', `"${change}"`).trim().split("\n");
    const last = lines.map((line) => run.answer(line)).at(-1);
    expect(last?.nodes).toMatchObject([
      { id: 1, role: "follower" },
      { id: 2, role: "leader", configuration: { voters: [2], outgoing: [], learners } },
    ]);
  },
);
