/** Why a stage failed, and the way into its shrunk run. */

import { type ReactNode, useEffect, useRef, useState } from "react";
import { pluralize } from "../../../engine/base/index.ts";
import { useSession } from "../../../web/shell/session-context.tsx";
import { uiStore } from "../../../web/state/hooks.ts";
import type { Session } from "../../../web/state/session.ts";
import { defaultAddress } from "../../../web/state/session-address.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { approvedParameters, type LabFiles } from "../host/lab-client.ts";
import { LAB_PARAMETER } from "../host/lab-files.ts";
import type { LabFailure, StageInfo } from "../model/results.ts";
import { closeLabs } from "./close-labs.ts";
import { mergeLinkFaults } from "./fault-lines.ts";
import { labIdOf } from "./known-labs.ts";
import { noteOwnSolution } from "./storage.ts";

async function openFailure(
  session: Session,
  { run, kind }: LabFailure,
  files: LabFiles,
  { stage, hasAgent }: { readonly stage: string; readonly hasAgent: boolean },
): Promise<void> {
  const { scenario, seed, inputs, untilUs: atUs } = run;
  const approved = approvedParameters(files);
  const parameters = { ...run.parameters, stage, ...approved };
  noteOwnSolution(labIdOf(String(approved[LAB_PARAMETER])), files.solution.text);
  const address = {
    ...defaultAddress([scenario]),
    seed,
    inputs,
    parameters,
    atUs,
    // A budget also counts the signals of links and monitors, which the history leaves out.
    lens: hasAgent ? "team" : kind === "budget" ? "sequence" : "lab",
  } as const;
  if (!(await session.openLink(address, false))) return;
  uiStore.setState({ editorOpen: false, teachOpen: false, breakOpen: false });
  closeLabs();
}

function faultsOf({ episodes, episodesBeforeShrinking: before, seed }: LabFailure): string {
  if (episodes === 0) return `Seed ${seed} fails without any fault.`;
  const faults = pluralize(episodes, "fault");
  return `Seed ${seed} fails with ${faults}${before > episodes ? `, shrunk from ${before}` : ""}:`;
}

/** The same stage in a changed lab. If it is gone, the last stage stands in, which is usually the hardest. */
export function stageToday(checked: StageInfo, stages: readonly StageInfo[]): StageInfo {
  const same =
    stages.find(({ id }) => id === checked.id) ?? stages.find(({ title }) => title === checked.title);
  return same ?? stages.at(-1) ?? checked;
}

function changeNote(checked: StageInfo, today: StageInfo): string {
  const isGone = today.id !== checked.id && today.title !== checked.title;
  const where = isGone ? ` This stage is gone, so the run uses “${today.title}”.` : "";
  return `The lab has changed since this Check, so the same code, seed and faults may fail differently or pass.${where}`;
}

interface FailureProps {
  /** The stage as it was checked. */
  readonly stage: StageInfo;
  readonly failure: LabFailure;
  /** Today's lab, and the solution as it was checked. */
  readonly files: LabFiles;
  /** Today's stages, if the lab has changed since the Check. */
  readonly changedStages: readonly StageInfo[] | undefined;
  /** Whether the solution is an agent. Its run then opens on the team's picture. */
  readonly hasAgent: boolean;
  /** Undefined if the lab has no hints. */
  readonly onHints: (() => void) | undefined;
}

export function FailureCard({
  stage,
  failure,
  files,
  changedStages,
  hasAgent,
  onHints,
}: FailureProps): ReactNode {
  const session = useSession();
  const [isOpening, setIsOpening] = useState(false);
  const card = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a long table of stages would hide each new cause
  useEffect(() => void card.current?.scrollIntoView({ block: "nearest" }), [failure.cause]);
  const today = changedStages && stageToday(stage, changedStages);
  const label = today === undefined ? "Open the failing run" : "Repeat this run on the current lab";
  const faults = mergeLinkFaults(failure.faults.map((text) => ({ text }))).map(({ text }) => text);
  const open = (): void => {
    if (isOpening) return;
    setIsOpening(true);
    void openFailure(session, failure, files, { stage: (today ?? stage).id, hasAgent }).finally(() =>
      setIsOpening(false),
    );
  };
  return (
    <section
      className="callout callout-danger lab-failure"
      ref={card}
      aria-label={`Failure in ${stage.title}`}
    >
      <p className="hint">Stage “{stage.title}” failed.</p>
      <p className="lab-cause">{failure.cause}</p>
      <p className="hint">Required: {failure.title}</p>
      <div className="control-row">
        <Button onPress={open}>{isOpening ? "Opening…" : label}</Button>
        {onHints && <Button onPress={onHints}>Go to the hints</Button>}
      </div>
      {today && <p className="hint">{changeNote(stage, today)}</p>}
      <p className="hint">{faultsOf(failure)}</p>
      {faults.length > 0 && <p className="lab-faults data">{faults.join("\n")}</p>}
    </section>
  );
}
