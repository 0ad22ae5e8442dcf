/** What the live picture says about the processes of an Elixir program: their state in a few words, their links, and which are new. */

import { createContentsReader, isPartition, partitionOf } from "#analysis/application/process-contents.ts";
import type { Run } from "#analysis/run/run.ts";
import { pluralize } from "#beam/base/index.ts";
import { formatElixir, type Node, type Process, type TableContents, type Term } from "#beam/kernel/index.ts";
import { isSupervisor } from "#beam/otp/index.ts";
import type { ProgramFacts } from "#worker/assigns/supervision.ts";

const STATE_LENGTH_MAX = 48;
const LINKS_MAX = 40;

/** As the node's own console prints it, where the first number of a local pid is 0. */
function stateText(node: Node, state: Term): string {
  return formatElixir(state, STATE_LENGTH_MAX, node).replaceAll(`#PID<${node.index + 1}.`, "#PID<0.");
}

/** Infinity before the first one. */
export function latestEntryUs({ notes }: Run): number {
  return (
    notes.findLast(({ record }) => record.action.kind === "console")?.record.atUs ?? Number.POSITIVE_INFINITY
  );
}

/** The result holds for the present moment. */
export function programFacts(run: Run, node: Node): (process: Process) => ProgramFacts | undefined {
  const entryUs = latestEntryUs(run);
  const readContents = createContentsReader(node, 0);
  const summaryOf = (process: Process): string | undefined => {
    const { names, tables, server } = readContents(process);
    if (names !== undefined) return `Registry, ${pluralize(names, "name")}`;
    if (isSupervisor(process)) return undefined;
    return tablesText(node, tables) ?? (server && `state: ${stateText(node, server.state)}`);
  };
  return (process) => {
    const { entry, parent, spawnedAtUs } = process;
    if (isPartition(process)) return { isPartition: true };
    if (entry.module !== "elixir" && partitionOf(node, process) === undefined) return undefined;
    return {
      summary: summaryOf(process),
      spawner: parent?.toString(),
      links: isSupervisor(process) ? [] : process.linkedPids().slice(-LINKS_MAX).map(String),
      isNew: spawnedAtUs >= entryUs,
    };
  };
}

function tablesText(node: Node, tables: readonly TableContents[]): string | undefined {
  const [first] = tables;
  if (first === undefined) return undefined;
  const which =
    tables.length === 1
      ? `table ${formatElixir(first.name, STATE_LENGTH_MAX, node)}`
      : pluralize(tables.length, "table");
  return `${which}, ${pluralize(
    tables.reduce((sum, { size }) => sum + size, 0),
    "row",
  )}`;
}
