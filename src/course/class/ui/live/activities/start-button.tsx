/** The button that opens an activity which needs the feature `classroom`, and gets the run ready for it. */

import type { ReactNode } from "react";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { addedFeatures } from "#dashboard/state/feature-choices.ts";
import { runStore, useAssigns, useRun } from "#dashboard/state/hooks.ts";
import type { Session } from "#dashboard/state/session.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";

const FEATURE = "classroom";

const NOTES = {
  ready: null,
  needs_feature: "This restarts the run with the Classroom feature.",
  needs_platform: "This opens the multi-agent platform with the Classroom feature.",
} as const;

const NEW_JOURNAL = "Share this run first to keep its tallies and faults.";

type Readiness = keyof typeof NOTES;

export function useReadiness(needsDigits: boolean): Readiness | null {
  return useRun(({ features, parameters }) => {
    if (features === undefined || (needsDigits && parameters["data" satisfies keyof PlatformParameters]))
      return "needs_platform";
    return features.some(({ id }) => id === FEATURE) ? "ready" : "needs_feature";
  });
}

function prepare(session: Session, readiness: Readiness): void {
  const { id, preset } = DEFAULT_SCENARIO;
  const active = runStore.getState().assigns.run?.features ?? [];
  if (readiness === "needs_feature") void session.setFeatures([...addedFeatures(active), FEATURE]);
  if (readiness === "needs_platform")
    void session.openRun({ scenario: id, parameters: { ...preset, with: `${FEATURE}+${preset?.["with"]}` } });
}

interface StartButtonProps {
  readonly session: Session;
  readonly readiness: Readiness | null;
  readonly onStart: () => void;
  readonly children: string;
}

export function StartButton({ session, readiness, onStart, children }: StartButtonProps): ReactNode {
  const hasInputs = useAssigns("timeline", ({ inputs }) => inputs.length > 0);
  const note = readiness && NOTES[readiness];
  const start = (): void => {
    onStart();
    if (readiness !== null) prepare(session, readiness);
  };
  return (
    <>
      <Button variant="primary" disabled={readiness === null} onPress={start}>
        {children}
      </Button>
      {note ? <p className="hint">{hasInputs ? `${note} ${NEW_JOURNAL}` : note}</p> : null}
    </>
  );
}
