/** What became of the user's newest proposal or forced value, in the words of its cards. */

import type { OutcomeText } from "../faults/outcome.ts";
import type { Run } from "../run/run.ts";
import { findResponse } from "./incident.ts";
import { readActionRecords } from "./read-incident.ts";
import { responseSentences } from "./response-text.ts";

/** Undefined if the newest input is no such request, or the agents have not answered it yet. */
export function describeRequest(run: Run): OutcomeText | undefined {
  const note = run.notes.at(-1);
  if (note?.record.action.kind !== "propose" && note?.record.action.kind !== "force") return undefined;
  const incident = readActionRecords(run, (one) => one.number === note.number)[0]?.own;
  if (incident?.cause.kind !== "action") return undefined;
  const responses = incident.responses.filter(({ kind }) => /^(decision|probation|rollback)$/.test(kind));
  if (responses.length === 0) return undefined;
  const text = [
    `${incident.cause.text}.`,
    ...responses.flatMap((one) => responseSentences(one, incident)),
  ].join(" ");
  if (responses.some(({ atUs }) => atUs === null)) return { text, pending: true, tone: "pending" };
  const { outcome = "accepted" } = findResponse(incident, "decision") ?? {};
  return {
    text,
    pending: false,
    tone: outcome === "accepted" && !findResponse(incident, "rollback") ? "good" : "warning",
  };
}
