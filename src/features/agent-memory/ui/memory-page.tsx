/** The Memory page: remembered trials and what they save, the retrievals, and export and import. */

import { type ReactNode, useRef, useState } from "react";
import { decodeBytes } from "../../../engine/base/index.ts";
import { attach } from "../../../host/attachments/attach.ts";
import { useThrottled } from "../../../web/charts/use-throttled.ts";
import type { PageProps } from "../../../web/page.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import { type Rerun, useRerun } from "../../../web/parts/use-rerun.ts";
import type { TopicAction, TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { Details } from "../../../web/picture/topic.tsx";
import { ScoreSeries } from "../../../web/report/score-series.tsx";
import { saveFile } from "../../../web/shell/save-file.ts";
import { useSession } from "../../../web/shell/session-context.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { parseMemory, whyTooLarge } from "../memory-file.ts";
import type { MemoryData } from "../view/memory-view.ts";
import { type Comparison, nextArms } from "./comparison.ts";
import { MemoryPicture } from "./memory-picture.tsx";
import { type Lookup, lookupOf, outcomeOf } from "./outcome.ts";
import { Retrievals } from "./retrievals.tsx";
import { useComparison } from "./use-comparison.ts";
import "../../../web/parts/form.css";

/** Short enough to be computed within seconds, and long enough for a search that has few agents or trials. */
const COMPARED_SECONDS = { short: 12, long: 60 } as const;
/** Several lookups happen in a second, and one takes longer than that to read. */
const LOOKUP_SHOWN_MS = 3_000;

function chosenIn(params: PageProps<"agent-memory">["params"]): number | undefined {
  return typeof params["change"] === "number" ? params["change"] : undefined;
}

/** What only the dashboard has: pool workers for the comparison, and a lookup that is held until it has been read. */
interface Extras {
  readonly lookup: Lookup | undefined;
  readonly comparison: Comparison | undefined;
  readonly compare: (seconds: number) => void;
}

export function topicOf(input: TopicInput<"agent-memory">, extras?: Extras): TopicParts | null {
  const {
    assigns: { data },
    params,
    setParams,
    playing,
    drawTimeUs,
  } = input;
  if (data === null) return null;
  const chosen = chosenIn(params);
  const { lookup, comparison } = extras ?? { lookup: lookupOf(data, chosen), comparison: undefined };
  const onChoose = (change: number | undefined): void => setParams({ ...params, change: change ?? null });
  return {
    outcome: outcomeOf(data, lookup, comparison),
    action: primaryActionOf(data, input, extras),
    picture: <MemoryPicture {...{ data, lookup, comparison, chosen, onChoose, playing, drawTimeUs }} />,
  };
}

export function PageComponent(props: PageProps<"agent-memory">): ReactNode {
  const { data } = props.assigns;
  if (data !== null) return <Memory {...props} data={data} />;
  return (
    <EmptyState
      title="These agents keep no memory"
      reason="Switch on the feature “Agent memory” to use this page."
    />
  );
}

function Memory({ data, ...page }: PageProps<"agent-memory"> & { readonly data: MemoryData }): ReactNode {
  const { params, playing } = page;
  const { timeS, trials, accuracy, usesMemory, imported, isRegression, summary } = data;
  const label = usesMemory ? `with ${imported === "" ? "" : "imported "}memory` : "without memory";
  const { rerun, baseline } = useRerun({ label, timeS, curves: { trials, accuracy } });
  const [comparison, compare] = useComparison();
  const chosen = chosenIn(params);
  const newest = lookupOf(data, chosen);
  const held = useThrottled(newest, LOOKUP_SHOWN_MS, `${chosen} ${newest?.isSkipped} ${playing}`);
  const lookup = playing ? held : newest;
  const line = `This run: ${label}`;
  return (
    <Page label="Memory">
      <PageTopic<"agent-memory">
        of={(input) => topicOf(input, { lookup, comparison, compare })}
        page={page}
        rerun={rerun}
      />
      <Details title="Lookups before trials and votes">
        <p className="part-lead">
          In a vote, an agent pools its own measurement with similar ones. Votes changed so far:{" "}
          {summary.votesChanged}.
        </p>
        <Retrievals
          key={label}
          rows={data.retrievals}
          empty={
            usesMemory ? "No agent has searched its memory yet." : "The agents of this run have no memory."
          }
        />
      </Details>
      <Details title="Restart, import and export">
        <Controls {...{ rerun, usesMemory, imported }} />
        <Grid>
          <TimeSeries
            title="Trials run"
            unit=""
            height={120}
            timeS={timeS}
            lines={{ [line]: trials }}
            baselines={baseline("trials")}
          />
          <ScoreSeries
            title={isRegression ? "Validation R²" : "Validation accuracy"}
            unit={isRegression ? "" : "%"}
            height={120}
            timeS={timeS}
            lines={{ [line]: accuracy }}
            baselines={baseline("accuracy")}
          />
        </Grid>
      </Details>
    </Page>
  );
}

function Controls({
  rerun,
  usesMemory,
  imported,
}: {
  readonly rerun: Rerun["rerun"];
  readonly usesMemory: boolean;
  readonly imported: string;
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
    <Card
      title={imported === "" ? "Stored memory" : `Memory, started from ${imported}`}
      hint="Restarts with the same seed; the previous run stays in the charts"
    >
      <div className="control-row part-form-buttons">
        <Button onPress={() => rerun({ useMemory: !usesMemory, memory: "" })}>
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

function primaryActionOf(
  data: MemoryData,
  { act, rerun }: TopicInput<"agent-memory">,
  extras?: Extras,
): TopicAction {
  if (extras !== undefined) {
    const { comparison, compare } = extras;
    const { short, long } = COMPARED_SECONDS;
    if (comparison === undefined || nextArms(comparison).length > 0)
      return {
        label: "Compare with no memory",
        onPress: comparison?.problem === null ? undefined : () => compare(comparison?.seconds ?? short),
        leavesClock: true,
      };
    if (comparison.seconds < long)
      return { label: `Compare the first ${long} s`, onPress: () => compare(long), leavesClock: true };
  }
  const erase = (): void => {
    for (const target of data.agents) act({ kind: "erase_memory", target });
    extras?.compare(0);
  };
  return data.usesMemory
    ? { label: "Erase every memory", onPress: erase }
    : { label: "Restart with memory", onPress: () => rerun({ useMemory: true }) };
}
