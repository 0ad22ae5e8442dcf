import { spawnSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { installed } from "../project.mjs";
import { apiDeclarations } from "./declarations.mjs";

const USER = `
import { type Context, defineScenario, type Scenario } from "./index.js";
export const tell = (ctx: Context) => ctx.emit("shop.sold", [1, "seat"]);
export const shop: Scenario = {
  ...defineScenario({ id: "shop", children: [] }),
  boot: (_node, parameters) => ["shop", "start", [parameters["seats"]]],
  messages: {
    en: {
      "shop.sold": {
        operator: "Sold.",
        importance: ({ name, data }) => (name === "shop.sold" && data === 1 ? 2 : 1),
        cause: (_event, past) => past.event(["shop.opened"], { door: 1 }),
      },
    },
    // @ts-expect-error The declarations do not resolve to any.
    outcome: (_world, _input, events) => void events[0]?.unknown,
  },
};`;

const AGENTS = `
import { type AgentBehaviour, defineChecker } from "mabeam-live";
interface Purse { readonly coins: number }
export const solvent = defineChecker({
  id: "solvent",
  check: (cluster) => Object.values(cluster.agentStates<Purse>("trade")).every(({ coins }) => coins >= 0),
});
export const kept = defineChecker({ id: "kept", check: (cluster) => cluster.statesOf<Purse>("bank")[0]?.coins === 1 });
// @ts-expect-error The first state has the wrong type.
export const first: AgentBehaviour<Purse> = { state: { coins: "many" } };
// @ts-expect-error So has the next.
export const next: AgentBehaviour<Purse> = { onMessage: () => ({ coins: "many" }) };
// @ts-expect-error There is no such fact.
export const fact: AgentBehaviour<Purse> = { onStart: (_ctx, _state, agent) => ({ coins: agent.coins }) };
// @ts-expect-error There is no such hook.
export const hook: AgentBehaviour<Purse> = { onStop: () => undefined };`;

/** The TypeScript programs of each release. `ponds.ts` calls `states` without its type, so it never compiled. */
function olderPrograms(): string[] {
  const folders = readdirSync("fixtures/released").map((release) => `fixtures/released/${release}/examples`);
  return folders
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder).map((file) => `${folder}/${file}`))
    .filter((path) => path.endsWith(".ts") && !path.endsWith("/ponds.ts"));
}

it("publishes declarations that admit a user's own events and parameters, and the programs of each release", async () => {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-user-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const paths = {
    "mabeam-live": ["./index.d.ts"],
    "mabeam-live/otp": ["./api/otp.d.ts"],
    "mabeam-live/platform": ["./api/platform.d.ts"],
  };
  const compilerOptions = {
    strict: true,
    noEmit: true,
    module: "preserve",
    lib: ["ES2025"],
    types: [],
    paths,
  };
  const files = await apiDeclarations();
  files
    .set("user.ts", USER)
    .set("agents.ts", AGENTS)
    .set("tsconfig.json", JSON.stringify({ compilerOptions }));
  for (const path of olderPrograms()) files.set(path, readFileSync(path, "utf8"));
  expect([...files.keys()]).toContain("fixtures/released/b7c025df/examples/lighthouses.ts");
  for (const [path, text] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const [node, args] = installed("tsc", ["-p", folder]);
  const { stdout, status } = spawnSync(node, args, { encoding: "utf8" });
  expect({ stdout, status }).toEqual({ stdout: "", status: 0 });
}, 180_000);
