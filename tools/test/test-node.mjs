// Which Node runs the tests, and with which of V8's options.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { condaFolder } from "../programs/conda-forge.mjs";

/** @typedef {{ readonly path: string, readonly version: string }} NodeProgram */

/** The version of Node that is fetched for long simulations. It has a mid-tier compiler, which Node 20 lacks. */
const FAST_MAJOR = 24;

/**
 * Tests keep every core busy and run a lot of code for a short time each, so the optimising compiler's threads take a quarter
 * of the processor time. These options make it start later and inline less. Benchmarks and the product do not use them.
 * They are by major version, because Node refuses to start with an option that it does not know.
 *
 * @type {Readonly<Record<number, readonly string[]>>}
 */
const V8_FLAGS = {
  20: [
    "--interrupt-budget=300000",
    "--max-inlined-bytecode-size=100",
    "--max-inlined-bytecode-size-cumulative=150",
  ],
  24: ["--invocation-count-for-turbofan=30000"],
};

/**
 * The Node that started the suite. Tests start `mabeam` with it, also when they themselves run in another.
 *
 * @type {NodeProgram}
 */
export const SUITE_NODE = JSON.parse(process.env["MABEAM_SUITE_NODE"] ?? "null") ?? {
  path: process.execPath,
  version: process.versions.node,
};

/** @type {(node: NodeProgram) => number} */
const majorOf = ({ version }) => Number.parseInt(version, 10);

/** @type {(node: NodeProgram, args: readonly string[]) => [command: string, args: string[]]} */
export function nodeCommand(node, args) {
  return [node.path, [...(V8_FLAGS[majorOf(node)] ?? []), ...args]];
}

/**
 * The Node for long simulations: the one that MABEAM_TEST_NODE names, or else a faster one than the suite's if it can be fetched.
 * Throws if the named one does not start.
 *
 * @returns {NodeProgram}
 */
export function simulationNode({
  named = process.env["MABEAM_TEST_NODE"],
  own = SUITE_NODE,
  fetchFaster = () => join(condaFolder("nodejs", String(FAST_MAJOR), "node"), "node"),
} = {}) {
  if (named) return nodeAt(named);
  if (majorOf(own) >= FAST_MAJOR) return own;
  try {
    return nodeAt(fetchFaster());
  } catch {
    // The same tests run, only more slowly.
    return own;
  }
}

/** @type {(path: string) => NodeProgram} */
function nodeAt(path) {
  const { stdout } = spawnSync(path, ["--version"], { encoding: "utf8" });
  const version = /^v(\d\S+)/.exec(stdout ?? "")?.[1];
  if (version === undefined) throw new Error(`MABEAM_TEST_NODE must name a Node program; got "${path}"`);
  return { path, version };
}
