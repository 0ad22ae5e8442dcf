/** Takes the headline's place above a lab's run: the violation, the faults that led to it, and the way back to the code. */

import { type ReactNode, useMemo, useState } from "react";
import { decodeBytes } from "#beam/base/index.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { formatTime } from "#dashboard/parts/widgets/format.ts";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import { uiStore, useRunState } from "#dashboard/state/hooks.ts";
import { placeOfLabFile } from "#dashboard/state/lab-file.ts";
import { openLabs } from "#dashboard/state/open-labs.ts";
import { changeProgress, findOwnSolution } from "#dashboard/state/saved/lab-storage.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import type { RunAssigns } from "#worker/assigns/views.ts";
import { storedBytes } from "#worker/attachments/store.ts";
import { LAB_PARAMETER } from "#worker/labs/lab-files.ts";
import { mergeLinkFaults } from "./fault-lines.ts";
import { labIdOf } from "./known-labs.ts";
import { labFileOf } from "./lab-library.ts";
import "./lab-run-bar.css";

interface Violation {
  readonly atUs: number;
  readonly text: string;
  readonly faults: RunAssigns["inputs"];
}

const textOf = (reference: string): string => decodeBytes(storedBytes(reference) ?? new Uint8Array());

/** The last violation of this run, which is remembered while the run is rewound to before it. */
function useViolation(run: RunAssigns): Violation | undefined {
  const [last, setLast] = useState<Violation>();
  const now = Object.values(run.invariants).find(({ violation }) => violation !== null)?.violation;
  if (now && (now.atUs !== last?.atUs || now.text !== last.text)) setLast({ ...now, faults: run.inputs });
  // Other faults have led past it.
  if (!now && last !== undefined && run.nowUs > last.atUs && run.seekPercent === null) setLast(undefined);
  return last;
}

function BackButton({ lab, code }: { readonly lab: string; readonly code: string }): ReactNode {
  const id = labIdOf(lab);
  const own = useMemo(() => findOwnSolution(code), [code]);
  const back = async (): Promise<void> => {
    if (own !== undefined) changeProgress(id, { language: own.language });
    openLabs((await labFileOf(id)).ok ? { id } : placeOfLabFile(textOf(lab), id));
  };
  return (
    <Button variant="primary" onPress={() => void back()}>
      {own === undefined ? "Open the lab" : "Back to the code"}
    </Button>
  );
}

function Bar({ run, code }: { readonly run: RunAssigns; readonly code: string }): ReactNode {
  const session = useSession();
  const violation = useViolation(run);
  const faults = mergeLinkFaults(violation?.faults ?? run.inputs);
  const moment = (atUs: number): ReactNode => (
    <button
      type="button"
      className="link-button data"
      title="Go to this moment"
      onClick={() => void session.transport({ kind: "seek", us: atUs })}
    >
      {formatTime(atUs)}
    </button>
  );
  return (
    <section className="lab-run" aria-label="Lab run" data-failed={violation !== undefined}>
      <Icon name={violation === undefined ? "info" : "alert"} size={18} />
      <div>
        <p role="status">
          {violation && moment(violation.atUs)} {violation?.text ?? run.headline}
        </p>
        {faults.length > 0 && (
          <ol aria-label="Faults">
            {faults.map(({ id, atUs, text }) => (
              <li key={id}>
                {moment(atUs)} {text}
              </li>
            ))}
          </ol>
        )}
      </div>
      <div className="control-row">
        <Button onPress={() => uiStore.setState({ editorOpen: true })}>Edit code</Button>
        <BackButton lab={String(run.parameters[LAB_PARAMETER])} code={code} />
      </div>
    </section>
  );
}

export function LabRunBar(): ReactNode {
  const run = useRunState((state) => state.assigns.run);
  const code = useRunState((state) => state.code);
  if (run === undefined || code === undefined) return null;
  return <Bar key={JSON.stringify([run.seed, run.parameters])} run={run} code={code} />;
}
