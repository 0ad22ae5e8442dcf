/** The Memory page: remembered trials and what they save, the retrievals, and export and import. */

import type { ReactNode } from "react";
import { create, useStore } from "zustand";
import type { PageProps } from "#dashboard/page.ts";
import { useThrottled } from "#dashboard/parts/charts/use-throttled.ts";
import { Page } from "#dashboard/parts/page.tsx";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import type { TopicAction, TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { PageTopic } from "#dashboard/parts/picture/page-topic.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import { useRun } from "#dashboard/state/hooks.ts";
import { createJobBatch } from "#dashboard/state/job-batch.ts";
import type { Arm } from "../jobs.ts";
import { manifest } from "../manifest.ts";
import type { MemoryData } from "../view/memory-view.ts";
import { type Arms, type Comparison, jobOf, nextArms } from "./comparison.ts";
import { useDetails } from "./details.ts";
import { MemoryPicture } from "./memory-picture.tsx";
import { type Lookup, lookupOf, outcomeOf } from "./outcome.ts";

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
  const [comparison, compare] = useComparison();
  const chosen = chosenIn(params);
  const newest = lookupOf(data, chosen);
  const held = useThrottled(newest, LOOKUP_SHOWN_MS, `${chosen} ${newest?.isSkipped} ${playing}`);
  const lookup = playing ? held : newest;
  return (
    <Page label="Memory">
      <PageTopic<"agent-memory">
        of={(input) => topicOf(input, { lookup, comparison, compare })}
        page={page}
      />
      <PanelSections of={useDetails(data)} />
    </Page>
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

// Runs the baselines of the open run in pool workers. A result is kept by its seed and parameters while the page lives.

const batch = createJobBatch<Arm>();

/** Outside the component, because the job goes on while another page is open. */
const useRequested = create<{ readonly run?: string | null; readonly seconds: number }>(() => ({
  seconds: 0,
}));

function armsIn(results: Readonly<Record<string, Arm>>, prefix: string): Arms {
  return {
    withMemory: results[`${prefix} withMemory`],
    withoutMemory: results[`${prefix} withoutMemory`],
    stoppedEarly: results[`${prefix} stoppedEarly`],
  };
}

async function compare(run: string, seconds: number): Promise<void> {
  const request = { run, seconds };
  useRequested.setState(request, true);
  batch.stop();
  batch.store.setState({ problem: null });
  const { scenario, seed, parameters } = JSON.parse(run);
  const prefix = `${seconds} ${run}`;
  while (seconds > 0 && useRequested.getState() === request && batch.store.getState().problem === null) {
    const arms = armsIn(batch.store.getState().results, prefix);
    const jobs = nextArms(arms).map((name) => {
      const job = jobOf(name, { seed, parameters, untilUs: seconds * 1_000_000 }, arms);
      const order = { feature: manifest.id, scenario, parameters, job };
      return { key: `${prefix} ${name}`, title: "The comparison", order };
    });
    if (jobs.length === 0) return;
    await batch.start(jobs);
  }
}

/** Starting it with 0 seconds only puts the comparison away. */
function useComparison(): readonly [Comparison | undefined, (seconds: number) => void] {
  const run = useRun(({ scenario, seed, parameters }) => JSON.stringify({ scenario, seed, parameters }));
  const { run: requested, seconds } = useRequested();
  const { results, problem } = useStore(batch.store);
  return [
    requested === run && seconds > 0
      ? { seconds, problem, ...armsIn(results, `${seconds} ${run}`) }
      : undefined,
    (wanted) => void compare(run ?? "{}", wanted),
  ];
}
