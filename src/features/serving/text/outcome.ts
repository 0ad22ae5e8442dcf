/** The sentence above the page that says what became of a request or a deployment. */

import type { Term } from "../../../engine/kernel/index.ts";
import type { DomainEvent } from "../../../engine/world/domain-log.ts";
import type { Messages } from "../../../engine/world/messages.ts";

type Outcome = { readonly text: string; readonly pending: boolean };

function fieldsOf(event: DomainEvent | undefined): Readonly<Record<string, Term>> {
  return (event?.data ?? {}) as Readonly<Record<string, Term>>;
}

function ofRequest(events: readonly DomainEvent[]): Outcome {
  const { status, result } = fieldsOf(events.find(({ name }) => name === "serving.answered"));
  if (status === undefined) return { text: "Your request is under way.", pending: true };
  const text =
    status === 200 ? `The model predicted ${result}.` : `Your request got error ${status}: ${result}.`;
  return { text, pending: false };
}

function ofDeployment(flaw: string, sinceUs: number, events: readonly DomainEvent[]): Outcome {
  const { reason } = fieldsOf(events.find(({ name }) => name === "serving.refused"));
  if (reason !== undefined)
    return { text: `The registry refused the ${flaw} model: ${reason}.`, pending: false };
  const { version } = fieldsOf(events.find((event) => fieldsOf(event)["source"] === `the user (${flaw})`));
  const verdict = events.find(
    (event) =>
      ["serving.rolled_back", "serving.promoted"].includes(event.name) &&
      fieldsOf(event)["version"] === version,
  );
  if (verdict === undefined)
    return { text: `The ${flaw} model awaits its verdict as a canary.`, pending: true };
  const what = verdict.name === "serving.promoted" ? "promoted" : "rolled back";
  const afterS = ((verdict.atUs - sinceUs) / 1_000_000).toFixed(1);
  return {
    text: `The ${flaw} model was ${what} after ${afterS} s: ${fieldsOf(verdict)["reason"]}.`,
    pending: false,
  };
}

export const outcome: NonNullable<Messages["outcome"]> = (_world, { action, atUs }, events) => {
  if (action.kind === "infer") return ofRequest(events);
  return action.kind === "deploy_model" ? ofDeployment(action.flaw, atUs, events) : undefined;
};
