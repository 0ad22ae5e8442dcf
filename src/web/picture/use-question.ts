/** A topic opens on the question that it answers, and tells the outcome once the visitor has made a move. */
import { SCENARIO_OUTLINES } from "../../catalog/outlines.ts";
import type { RunAssigns } from "../../host/assigns/views.ts";
import type { Parameters } from "../../host/protocol.ts";
import { firstPageOf } from "../pages/index.ts";
import { uiStore, useUi } from "../state/hooks.ts";
import type { Session } from "../state/session.ts";

/** The question belongs to the entry as the gallery opens it, so another page or a changed run has none. */
export function useQuestion(session: Session, run: RunAssigns): string | undefined {
  const isAsked = useUi(
    ({ isFresh, lens, lesson }) => isFresh && lesson === null && lens === firstPageOf(run.scenario),
  );
  if (!isAsked || run.defects.length > 0 || session.client.inputs().length > 0) return undefined;
  return hasPreset(run, session.client.settings().parameters ?? {}) ? run.question : undefined;
}

export function endQuestion(): void {
  uiStore.setState({ isFresh: false });
}

/** `given` are the parameters that the run was opened with. */
function hasPreset({ scenario, parameters }: RunAssigns, given: Parameters): boolean {
  const outline = SCENARIO_OUTLINES.find(({ id }) => id === scenario);
  if (outline === undefined) return false;
  const { preset = {} } = outline;
  return Object.keys({ ...preset, ...given }).every(
    (name) => name in preset && preset[name] === (given[name] ?? parameters[name]),
  );
}
