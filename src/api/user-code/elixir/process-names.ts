/** How a fault plan names the processes of Elixir code, and what it is told when a name is not registered. */

import { editDistance, nearestName, nodeName } from "#beam/base/index.ts";
import type { Node, Process } from "#beam/kernel/index.ts";
import { callbackStateOf } from "#beam/otp/index.ts";
import { readTree } from "#beam/world/read-tree.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import type { CompiledProject } from "#elixir/index.ts";

const PIDS_SHOWN = 3;
/** Edits within which a word of the source is taken to be what was meant. */
const TYPO_DISTANCE = 2;

const written = (atom: string): string => atom.replace(/^Elixir\./, "");

/** A name is registered at any time, but it is written somewhere in the source. */
export function processNamesOf({
  program,
}: CompiledProject): Pick<Scenario, "laterProcesses" | "aliases" | "whyNoProcess"> {
  const atoms = [...new Set([...program.modules.keys(), ...program.atoms])];
  const aliases = new Map(atoms.flatMap((atom) => (atom === written(atom) ? [] : [[written(atom), atom]])));
  return {
    laterProcesses: atoms,
    aliases: () => aliases,
    whyNoProcess: (nodes, node, name) =>
      `no process is registered as "${nodeName(node)}:${written(name)}"${hintFor(written(name), nodes, node, atoms)}`,
  };
}

function hintFor(name: string, nodes: readonly Node[], index: number, atoms: readonly string[]): string {
  const node = nodes[index];
  const pids = (node === undefined ? [] : processesCalled(name, node)).map(({ pid }) => pid.toString());
  if (pids.length > 0)
    return `; name a running ${name} by its pid: ${pids.slice(0, PIDS_SHOWN).join(", ")}${pids.length > PIDS_SHOWN ? ", …" : ""}`;
  const namesOn = (one: Node | undefined): string[] => [...(one?.names.keys() ?? [])].map(written);
  const home = nodes.find((other) => namesOn(other).includes(name));
  if (home !== undefined) return `; ${home.name} has that name`;
  const registered = namesOn(node);
  const nearest = nearestRegistered(name, registered);
  if (nearest === undefined) return "";
  const target = (one: string): string => `"${nodeName(index)}:${one}"`;
  // Most words of the source are no process, so one of them is only ever the second suggestion.
  const word = nearestName(name, [...registered, ...atoms.map(written)]) ?? name;
  const isTypo = word !== name && !registered.includes(word) && editDistance(word, name) <= TYPO_DISTANCE;
  const isSecond = isTypo && isAlias(word) === isAlias(nearest);
  return `; the nearest is ${target(nearest)}${isSecond ? `, or ${target(word)} if a process takes that name later` : ""}`;
}

/** By their label in the supervision tree, or by their callback module. */
function processesCalled(name: string, node: Node): Process[] {
  const labelled = new Set(readTree(node).rows.flatMap((row) => (row.label === name ? [row.process] : [])));
  return node.slots.filter(
    (process): process is Process =>
      process !== undefined &&
      (labelled.has(process) || callbackStateOf(process)?.module === `Elixir.${name}`),
  );
}

const isAlias = (name: string): boolean => /^[A-Z]/.test(name);

/** `Stock` means `Shop.Stock`, and an alias is never nearest to a short atom such as `rex`. */
function nearestRegistered(name: string, registered: readonly string[]): string | undefined {
  const alike = registered.filter((one) => isAlias(one) === isAlias(name));
  return (
    registered.find((one) => one.toLowerCase().endsWith(`.${name.toLowerCase()}`)) ??
    nearestName(name, alike.length > 0 ? alike : registered)
  );
}
