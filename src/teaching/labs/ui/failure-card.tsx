/** Why a stage failed, and the way into its shrunk run. */

import { type ReactNode, useEffect, useRef, useState } from "react";
import { pluralize } from "../../../engine/base/index.ts";
import { useSession } from "../../../web/shell/session-context.tsx";
import { uiStore } from "../../../web/state/hooks.ts";
import type { Session } from "../../../web/state/session.ts";
import { defaultAddress } from "../../../web/state/session-address.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { approvedParameters, type LabFiles } from "../host/lab-client.ts";
import type { LabFailure } from "../model/results.ts";
import { closeLabs } from "./close-labs.ts";

async function openFailure(session: Session, { run, kind }: LabFailure, files: LabFiles): Promise<void> {
  const { scenario, seed, inputs, untilUs: atUs } = run;
  const parameters = { ...run.parameters, ...approvedParameters(files) };
  const address = {
    ...defaultAddress([scenario]),
    seed,
    inputs,
    parameters,
    atUs,
    // The history has no messages, so it cannot show where a budget went.
    lens: kind === "budget" ? "spacetime" : "lab",
  } as const;
  if (!(await session.openLink(address, false))) return;
  uiStore.setState({ lesson: null, editorOpen: false, teachOpen: false, breakOpen: false });
  closeLabs();
}

function faultsOf({ episodes, episodesBeforeShrinking: before, seed }: LabFailure): string {
  if (episodes === 0) return `Seed ${seed} fails without any fault.`;
  const faults = pluralize(episodes, "fault");
  return `Seed ${seed} fails with ${faults}${before > episodes ? `, shrunk from ${before}` : ""}:`;
}

interface FailureProps {
  readonly stage: string;
  readonly failure: LabFailure;
  /** Undefined if the lab has changed since, so that the run cannot be repeated. */
  readonly files: LabFiles | undefined;
  /** Undefined if the lab has no hints. */
  readonly onHints: (() => void) | undefined;
}

export function FailureCard({ stage, failure, files, onHints }: FailureProps): ReactNode {
  const session = useSession();
  const [isOpening, setIsOpening] = useState(false);
  const card = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a long table of stages would hide each new cause
  useEffect(() => void card.current?.scrollIntoView({ block: "nearest" }), [failure.cause]);
  const open = (): void => {
    if (isOpening || files === undefined) return;
    setIsOpening(true);
    void openFailure(session, failure, files).finally(() => setIsOpening(false));
  };
  return (
    <section className="lab-failure" ref={card} aria-label={`Failure in ${stage}`}>
      <p className="lab-aside">Stage “{stage}” failed.</p>
      <p className="lab-cause">{failure.cause}</p>
      <p className="lab-aside">Required: {failure.title}</p>
      <div className="lab-failure-actions">
        {files && <Button onPress={open}>{isOpening ? "Opening…" : "Open the failing run"}</Button>}
        {onHints && <Button onPress={onHints}>Go to the hints</Button>}
      </div>
      <p className="lab-aside">{faultsOf(failure)}</p>
      {failure.faults.length > 0 && <p className="lab-faults data">{failure.faults.join("\n")}</p>}
    </section>
  );
}
