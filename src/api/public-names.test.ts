// @module-tag slow
/** The public names are a promise to users: none may vanish, and each has an example that runs. */

import assert from "node:assert";
import { readdirSync, readFileSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { describe, expect, it } from "vitest";
import * as root from "../index.ts";
import * as otp from "./otp.ts";
import * as platform from "./platform.ts";
import { examplesIn, programOf, withAssertions } from "./testkit/examples.ts";

const words = (text: string): string[] => text.trim().split(/\s+/).sort();
const read = (path: string): string => readFileSync(path, "utf8");

const ROOT = words(`address defineLab defineSolution
  call cast defineChecker defineFeature defineObjective defineScenario defineServer defineSupervisor exit findFailingSeed
  isTagged listScenarios measureScenario noreply reply replyTo runScenario serverChild started stop supervisorChild tryCall`);
const TYPES =
  words(`AgentBehaviour Blocking Checker ChildSpec Cluster Constraint Context Interest LiveMetric FailingSeed Feature From Measurement Module Pid Result
  RunOptions RunReport Scenario Service Term Lab LabClient LabConfig LabEpisode LabHistory LabPhase Solution`);
const OTP = words(`TIMEOUT defineStatem dynamicSupervisor keepState lookupKey nextState receive receiveWithin
  registerKey startLink startRegistry startedIn statemChild stopServer supervisor taskAsync taskAwait work`);
const PLATFORM =
  words(`checkRate circuitChild circuitModule definePlatform orLastAnswer poolChild poolModule rateLimiterChild
  rateLimiterModule readVariable throughBreaker withSlot`);
const ON_PLATFORM =
  words(`acquireLock addToCounter awaitBarrier emitAgentEvent listAgents lookup propose proposeVariableChange queryEvents sendToAgent sendToSelf
  readConfig readCounter readMetric readParameter recordMetric recordOutcome releaseLock runInBackground withServiceFallback writeConfig`);
const ALL = [...ON_PLATFORM, "PlatformResult", ...ROOT, ...TYPES, ...OTP, ...PLATFORM].sort();

const sources = readdirSync("src/api").filter((file) => /(?<!\.test)\.ts$/.test(file));
const paths = [...sources.map((file) => `src/api/${file}`), "src/mabeam/variable-definition/index.ts"];
const examples = new Map(paths.flatMap((path) => [...examplesIn(read(path))]));

async function execute(program: string, names: object = { ...root, ...otp, ...platform }): Promise<void> {
  const scope = { ...names, assert };
  const code = stripTypeScriptTypes(`async function program() {${program}\n}`);
  await new Function(...Object.keys(scope), `${code}; return program();`)(...Object.values(scope));
}

describe("the public names", () => {
  it("are exactly the promised ones", () => {
    expect([root, otp, platform].map((entry) => Object.keys(entry).sort())).toEqual([
      ROOT,
      OTP,
      [...PLATFORM, ...ON_PLATFORM].sort(),
    ]);
    const exported = [...read("src/index.ts").matchAll(/^export (?:type )?\{([^}]*)\}/gm)];
    const names = exported.flatMap(([, list = ""]) => words(list.replace(/\btype\b|,/g, " ")));
    expect(names.sort()).toEqual([...ROOT, ...TYPES].sort());
  });

  it.each(ALL)("%s has an example that runs", async (name) => {
    const example = examples.get(name) ?? "";
    expect(example).toMatch(new RegExp(`\\b${name}\\b`));
    expect(example).toContain("; // => ");
    await execute(programOf(example, examples.get("defineServer") ?? ""));
  });

  it("fail when an example states a wrong result", async () => {
    const wrong = '// In a process:\nyield* call(ctx, "counter", "get"); // => 1\n';
    await expect(execute(programOf(wrong, examples.get("defineServer") ?? ""))).rejects.toThrow("0 !== 1");
  });
});

describe("docs/code.md", () => {
  it("has examples that run with what they import, the first of which is from examples/counter.mjs", async () => {
    const blocks = [...read("docs/code.md").matchAll(/```js\n(.*?)```/gs)].map(([, code = ""]) => code);
    const bodies = blocks.map((block) => block.replace(/^import .*?;\n/gms, ""));
    expect(read("examples/counter.mjs")).toContain(bodies[0]);
    const program = bodies.join("").replace(/^console\.log\((.*)\);/gm, "$1;");
    const imported = blocks.flatMap((block) =>
      /^import \{ (.*) \} from "mabeam-live"/m.exec(block)?.[1]?.split(", "),
    );
    const names = Object.entries(root).filter(([name]) => imported.includes(name));
    await execute(withAssertions(program), Object.fromEntries(names));
  });
});
