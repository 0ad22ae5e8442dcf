/** Writes the fields of a user's own agents, with one line for each agent and whole virtual second. */

import { csvTable } from "#analysis/exports/csv.ts";
import type { FormatWriters } from "#analysis/exports/export-format.ts";
import type { Run } from "#analysis/run/run.ts";
import { ensure, SECOND_US } from "#beam/base/index.ts";
import { indexOfAgent, kindAt, listFieldNames, ownAgentsIn, ownTeamOf } from "#mabeam/platform/index.ts";

const FIRST_COLUMNS = ["time_s", "agent", "kind"];

function writeAgentsCsv({ samples, world }: Run): string {
  const team = ensure(ownTeamOf(world.nodes[0]), "the run has a team of its own");
  const lines = samples.flatMap(({ atUs, custom }) =>
    Object.entries(ownAgentsIn(custom)).map(([agent, fields]) => ({
      first: [atUs / SECOND_US, agent, kindAt(team, indexOfAgent(agent)).name],
      fields: new Map(Object.entries(fields)),
    })),
  );
  const names = listFieldNames(lines.map(({ fields }) => Object.fromEntries(fields)));
  return csvTable(
    [...FIRST_COLUMNS, ...names.map((name) => (FIRST_COLUMNS.includes(name) ? `state.${name}` : name))],
    lines.map(({ first, fields }) => [
      ...first,
      ...names
        .map((name) => fields.get(name))
        .map((value) => (typeof value === "boolean" ? String(value) : value)),
    ]),
  );
}

export const WRITERS: FormatWriters = {
  "agents-csv": {
    whyUnavailable: ({ id, features }) =>
      features?.some(({ ownTeam }) => ownTeam)
        ? undefined
        : `${id} has no agents of your own; run a file such as examples/agents/traders.ts`,
    write: writeAgentsCsv,
  },
};
