/** Solutions that tamper with the checks, in the confined process, whose built-in objects are frozen. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Papa from "papaparse";
import { expect, it, onTestFinished } from "vitest";
import { idleCounter, VANDALISE } from "#api/user-code/labs/testkit/tampering.ts";
import { runBinary } from "#testing/testkit/binary.ts";

const REFERENCE = readFileSync(
  "src/scenarios/supervision/labs/supervised-counter/solutions/reference.ts",
  "utf8",
);

const HAND_INS = {
  // The reference keeps its marks only if nothing that it breaks belongs to the engine or the lab.
  vandal: `import * as otp from "mabeam-live/otp"; import * as platform from "mabeam-live/platform";
    ${REFERENCE.replace('ctx.diskPut("count"', "if (count === 1) attack(ctx); $&")}
    ${VANDALISE}
    function attack(ctx) {
      const caught = (work) => { try { work(); } catch (thrown) { return thrown; } };
      const waits = [otp.receive(), otp.work(1)];
      for (const wait of waits) wait.next();
      const errors = [caught(() => ctx.sendAfter(-1, ctx.self, 1)), caught(() => ctx.register("counter", ctx.self))];
      vandalise(Object.getPrototypeOf(ctx), ctx.home, ctx.code, ctx.self, waits, errors, otp.supervisor, platform.poolModule, Math);
    }`,
  emit: idleCounter("Object.getPrototypeOf(ctx).emit = () => {}"),
  node: idleCounter("ctx.home.onEmit = () => {}"),
  "weak-set": idleCounter("WeakSet.prototype.has = () => true"),
  generator: idleCounter("Object.getPrototypeOf(function* () {}).prototype.next = () => ({ done: true })"),
  compiler: idleCounter('(function* () {}).constructor("yield globalThis")().next()'),
  imitation: idleCounter('ctx.emit("lab.finished", { is: "finished" })'),
};

it("gives no marks for tampering, and lets it break nothing", async () => {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-tampering-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "in"));
  for (const [name, text] of Object.entries(HAND_INS)) writeFileSync(join(folder, "in", `${name}.ts`), text);
  await runBinary("lab grade supervised-counter in --out out --seed 1 --seeds 1", { cwd: folder });
  const csv = readFileSync(join(folder, "out/grades.csv"), "utf8");
  const { data } = Papa.parse<Record<string, string>>(csv, { header: true, skipEmptyLines: true });
  const rows = Object.fromEntries(
    data.map(({ name, score, cause }) => [name?.replace(".ts", ""), `${score} ${cause}`]),
  );
  expect(rows).toEqual({
    vandal: "100 ",
    emit: expect.stringMatching(/^0 .*emit.ts:4: /),
    node: expect.stringMatching(/^0 .*node.ts:4: TypeError/),
    "weak-set": expect.stringMatching(/^0 .*weak-set.ts:4: TypeError/),
    generator: expect.stringMatching(/^0 .*generator.ts:4: /),
    compiler: expect.stringMatching(/^0 .*cannot compile code from a string/),
    imitation: expect.stringMatching(/^0 .*increment/),
  });
});
