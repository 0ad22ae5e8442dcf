/** The Memory page: trials and accuracy with and without memory, the retrievals, and export and import. */

import { type ReactNode, useRef, useState } from "react";
import { decodeBytes } from "../../../engine/base/index.ts";
import { attach } from "../../../host/attachments/attach.ts";
import type { LensProps } from "../../../web/lens.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import { type Comparison, type Rerun, useRerun } from "../../../web/parts/use-rerun.ts";
import { saveFile } from "../../../web/shell/save-file.ts";
import { useSession } from "../../../web/shell/session-context.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { parseMemory, whyTooLarge } from "../memory-file.ts";
import type { MemoryData } from "../view/memory-view.ts";
import { Retrievals } from "./retrievals.tsx";
import "../../../web/parts/form.css";

function differenceOf(trials: Comparison | undefined): Stat {
  const label = "Against the previous run";
  if (trials === undefined) return { label, value: "–", detail: "restart below to measure the saving" };
  const { atS, current, previous, previousLabel } = trials;
  const count = Math.abs(current - previous);
  return {
    label,
    value: count === 0 ? "Same" : `${count} ${current < previous ? "fewer" : "more"}`,
    detail: `by ${atS} s: ${current} trials here, ${previous} ${previousLabel}`,
  };
}

function statsOf({ summary, imported }: MemoryData, trials: Comparison | undefined): readonly Stat[] {
  return [
    { label: "Trials run", value: String(summary.trialsRun), detail: "by all agents" },
    differenceOf(trials),
    {
      label: "Trials skipped",
      value: String(summary.trialsSkipped),
      detail: "not the saving: skips change the search's path",
    },
    { label: "Votes changed", value: String(summary.votesChanged), detail: "by retrieved trials" },
    {
      label: "Entries",
      value: String(summary.entries),
      detail: imported === "" ? "measured trials and votes" : `started from ${imported}`,
    },
  ];
}

export function Lens({ assigns: { data } }: LensProps<"agent-memory">): ReactNode {
  if (data !== null) return <Memory data={data} />;
  return (
    <EmptyState
      title="These agents keep no memory"
      reason="Switch on the feature “Agent memory” to use this page."
    />
  );
}

function Memory({ data }: { readonly data: MemoryData }): ReactNode {
  const { timeS, trials, accuracy, usesMemory, imported, isRegression } = data;
  const label = usesMemory ? `with ${imported === "" ? "" : "imported "}memory` : "without memory";
  const { rerun, baseline, compare } = useRerun({ label, timeS, curves: { trials, accuracy } });
  const line = `This run: ${label}`;
  return (
    <Page
      label="Memory"
      lead="An agent skips a trial when similar ones have failed, and pools its own measurement with similar ones in a vote."
    >
      <StatCards label="Summary" stats={statsOf(data, compare("trials"))} />
      <Controls rerun={rerun} usesMemory={usesMemory} />
      <Grid>
        <TimeSeries
          title="Trials run"
          unit=""
          height={120}
          timeS={timeS}
          lines={{ [line]: trials }}
          baselines={baseline("trials")}
        />
        <TimeSeries
          title={isRegression ? "Validation R²" : "Validation accuracy"}
          unit={isRegression ? "" : "%"}
          height={120}
          timeS={timeS}
          lines={{ [line]: accuracy }}
          baselines={baseline("accuracy")}
        />
      </Grid>
      <Retrievals
        key={label}
        rows={data.retrievals}
        empty={
          usesMemory ? "No agent has searched its memory yet." : "The agents of this run have no memory."
        }
      />
    </Page>
  );
}

function Controls({
  rerun,
  usesMemory,
}: {
  readonly rerun: Rerun["rerun"];
  readonly usesMemory: boolean;
}): ReactNode {
  const session = useSession();
  const input = useRef<HTMLInputElement>(null);
  const [problem, setProblem] = useState<string>();
  const download = async (): Promise<void> => {
    const file = await session.exportRun("memory");
    if (file !== null) saveFile(file.fileName, new Blob([file.text], { type: file.mime }));
  };
  /** Returns what is wrong with the file; the open run is then left alone. */
  const open = async (file: File): Promise<string | undefined> => {
    const tooLarge = whyTooLarge(file.size);
    if (tooLarge !== undefined) return tooLarge;
    const bytes = new Uint8Array(await file.arrayBuffer());
    const parsed = parseMemory(bytes);
    if (!parsed.ok) return parsed.error;
    rerun({ useMemory: true, memory: attach(file.name, decodeBytes(bytes)) });
    return undefined;
  };
  const choose = async (file: File): Promise<void> => {
    const error = await open(file).catch(() => "the file could not be read");
    setProblem(error && `${file.name}: ${error}`);
  };
  return (
    <Card title="Compare" hint="Restarts with the same seed; the previous run stays in the charts">
      <div className="part-form-buttons">
        <Button variant="primary" onPress={() => rerun({ useMemory: !usesMemory, memory: "" })}>
          Restart {usesMemory ? "without" : "with"} memory
        </Button>
        <Button onPress={() => input.current?.click()}>Import a memory…</Button>
        <Button disabled={!usesMemory} onPress={() => void download()}>
          Export the memory
        </Button>
      </div>
      {problem === undefined ? null : (
        <p className="part-form-error" role="alert">
          {problem}
        </p>
      )}
      <input
        ref={input}
        type="file"
        accept=".json"
        hidden
        aria-label="Memory file"
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          if (file !== undefined) void choose(file);
          currentTarget.value = "";
        }}
      />
    </Card>
  );
}
