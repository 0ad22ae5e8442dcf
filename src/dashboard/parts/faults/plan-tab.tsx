/**
 * The plan as sentences: what has been done, and what is to come, which can be written, reordered and taken out like
 * any text. Saved as a text file; shared by the link, which holds all of it.
 *
 * Invariant: the text follows the run until somebody edits it; from then on it is theirs until applied or dropped.
 */

import { useId, useMemo, useRef, useState } from "react";
import type { FaultFacade } from "#worker/fault-facade.ts";
import { runStore, uiStore, useAssigns, useRun } from "../../state/hooks.ts";
import { exactNowUs } from "../../state/scrubbing.ts";
import { useSession } from "../../state/session-context.tsx";
import { dismissNotice } from "../../state/ui-store.ts";
import { saveFile } from "../save-file.ts";
import { Button } from "../widgets/button.tsx";
import { formatTime } from "../widgets/format.ts";

const DONE_SHOWN_MAX = 100;
const EXAMPLE_PLAN = "at 5 s: cut n1 from n2 for 3 s\nat 8 s: pause n3 for 800 ms\nat 9 s: n1 > n2 loses 30%";

export function PlanTab({ facade }: { readonly facade: FaultFacade }) {
  const session = useSession();
  const id = useId();
  const { inputs, pastCount } = useInputs();
  const [edited, setEdited] = useState<string | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const lines = useMemo(() => inputs.map((input) => `${facade.sentence(input)}\n`), [facade, inputs]);
  const ahead = useMemo(() => lines.slice(pastCount).join(""), [lines, pastCount]);
  const apply = async () => {
    const plan = facade.read(edited ?? ahead);
    if (!plan.ok) return setProblem(plan.error);
    const nowUs = exactNowUs(runStore.getState()) ?? 0;
    const late = plan.value.find(({ atUs }) => atUs <= nowUs);
    if (late !== undefined) return setProblem(lateText(late.line, facade.sentence(late), nowUs));
    setProblem(null);
    dismissRefusals();
    if (await session.plan(plan.value)) setEdited(null);
  };
  const load = async (file: File) => {
    const text = await facade.readFile(file);
    setProblem(text.ok ? null : `${file.name}: ${text.error}`);
    if (text.ok) setEdited(text.value);
  };
  return (
    <>
      <DoneList facade={facade} />
      <label htmlFor={id} className="break-label">
        Scheduled faults, one per line
      </label>
      <textarea
        id={id}
        className="break-plan data"
        rows={8}
        spellCheck={false}
        placeholder={EXAMPLE_PLAN}
        value={edited ?? ahead}
        aria-invalid={problem !== null}
        onChange={(event) => setEdited(event.currentTarget.value)}
      />
      {problem === null ? null : (
        <p className="slab error-text break-problem" role="alert">
          {problem}
        </p>
      )}
      <div className="control-row">
        <Button variant="primary" disabled={edited === null} onPress={() => void apply()}>
          Apply
        </Button>
        <Button
          disabled={edited === null}
          onPress={() => {
            setEdited(null);
            setProblem(null);
          }}
        >
          Discard changes
        </Button>
        <Button
          disabled={inputs.length === 0}
          onPress={() => saveFile("plan.txt", new Blob([lines.join("")], { type: "text/plain" }))}
        >
          Save as text
        </Button>
        <LoadButton onFile={(file) => void load(file)} />
      </div>
    </>
  );
}

/** The inputs of this branch in order of time, and how many of them are past. */
function useInputs() {
  const inputs = useAssigns("timeline", (timeline) => timeline.inputs) ?? [];
  const firstComing = useRun(({ nowUs }) => inputs.findIndex(({ atUs }) => atUs > nowUs)) ?? 0;
  return { inputs, pastCount: firstComing === -1 ? inputs.length : firstComing };
}

/** The past inputs of this branch, each with its outcome; each line leads to the moment before it. */
function DoneList({ facade }: { readonly facade: FaultFacade }) {
  const session = useSession();
  const { inputs, pastCount } = useInputs();
  const outcomes = useOutcomes();
  if (inputs.length === 0) return <p className="hint">No interventions in this run yet.</p>;
  if (pastCount === 0)
    return (
      <p className="hint" role="status">
        {inputs.length} scheduled. Each appears here with its outcome when the run reaches it.
      </p>
    );
  const first = Math.max(0, pastCount - DONE_SHOWN_MAX);
  const rows = inputs.slice(first, pastCount).map((input, i) => ({ input, index: first + i }));
  return (
    <>
      <h3 className="break-label">
        So far{first > 0 ? ` (the last ${DONE_SHOWN_MAX} of ${pastCount})` : ""}
      </h3>
      <ol className="break-done">
        {rows.map(({ input, index }) => (
          <li key={index}>
            <button
              type="button"
              className="row-button"
              title="Go to just before this"
              onClick={() => void session.transport({ kind: "seek", us: input.atUs - 1 })}
            >
              {facade.sentence(input)}
              <span className="break-outcome" data-status={outcomes.get(index)?.status ?? "done"}>
                {` ${outcomes.get(index)?.text ?? "Done"}`}
              </span>
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}

/** By index, the past inputs that are not done. */
function useOutcomes(): ReadonlyMap<number, { readonly status: string; readonly text: string }> {
  const skipped = useRun((run) => run.skipped) ?? [];
  const refused = useRun((run) => run.refused) ?? [];
  const pending = useRun((run) => run.pending) ?? [];
  const outcomes = new Map<number, { status: string; text: string }>();
  for (const { index, reason } of skipped)
    outcomes.set(index, { status: "skipped", text: `Skipped: ${reason}` });
  for (const { index, reason } of refused)
    outcomes.set(index, { status: "refused", text: `Refused: ${reason}` });
  for (const { index } of pending) outcomes.set(index, { status: "pending", text: "Pending: no answer yet" });
  return outcomes;
}

function LoadButton({ onFile }: { readonly onFile: (file: File) => void }) {
  const file = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onPress={() => file.current?.click()}>Load from file…</Button>
      <input
        ref={file}
        type="file"
        accept=".txt,text/plain"
        hidden
        aria-label="Fault plan file"
        onChange={(event) => {
          const chosen = event.currentTarget.files?.[0];
          event.currentTarget.value = "";
          if (chosen !== undefined) onFile(chosen);
        }}
      />
    </>
  );
}

/** The worker's refusal of an earlier attempt no longer applies. */
function dismissRefusals(): void {
  for (const { id, text } of uiStore.getState().notices)
    if (/^line \d+:/i.test(text)) dismissNotice(uiStore, id);
}

function lateText(line: number | undefined, sentence: string, nowUs: number): string {
  return `line ${line}: “${sentence}”: that time has passed, it is now ${formatTime(nowUs)}. Choose a later time, or rewind the timeline first.`;
}
