/** The services' error reports: rows for the Events page, and the inspector of one. */

import { formatTime } from "#analysis/figures/numbers.ts";
import type { Run } from "#analysis/run/run.ts";
import { formatTerm } from "#beam/kernel/index.ts";
import { type ErrorReading, readErrors } from "#foundation/errors/index.ts";
import type { InspectorAssigns } from "#worker/assigns/views.ts";
import type { ErrorRow } from "./assigns.ts";

const ROWS_MAX = 300;

export function readErrorRows({ world }: Run): readonly ErrorRow[] {
  return readErrors(world.nodes)
    .slice(0, ROWS_MAX)
    .map(({ id, atUs, node, code, type, severity, message }) => ({
      id,
      atUs,
      node,
      code,
      type,
      severity,
      message,
    }));
}

export function inspectError({ world }: Run, target: string): Partial<InspectorAssigns> {
  const error = readErrors(world.nodes).find(({ id }) => id === target);
  if (error === undefined)
    return {
      title: "Error",
      gone: "This error has not happened yet, or newer ones of its code have replaced it.",
    };
  const { code, type, severity, category, subcategory, retry, node, process, message, atUs } = error;
  const fact = (name: string, value: string, link: string | null = null) => ({ name, value, target: link });
  return {
    title: `Error ${code}`,
    subtitle: `${type}, ${formatTime(atUs)}`,
    gone: null,
    facts: [
      fact("Severity", severity),
      fact("Category", `${category}, ${subcategory}`),
      fact("Suggested retry", retry),
      fact("Node", node, node),
      fact("Reported by", process, process),
    ],
    sections: [
      { title: "Message", rows: [{ text: message, detail: null, target: null }], empty: "" },
      { title: "Context", rows: contextRows(error), empty: "None." },
    ],
  };
}

/** The inspector can show an agent, a node, and the proposal behind a correlation id. */
function contextRows({ context }: ErrorReading): InspectorAssigns["sections"][number]["rows"] {
  return Object.entries(context).map(([name, value]) => ({
    text: name,
    detail: typeof value === "string" ? value.slice(0, 200) : formatTerm(value, 200),
    target: ["agent", "peer", "correlation"].includes(name) ? String(value) : null,
  }));
}
