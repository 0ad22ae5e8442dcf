/** The Memory page: remembered trials and what they save, the retrievals, and export and import. */

import type { ReactNode } from "react";
import { useThrottled } from "../../../web/charts/use-throttled.ts";
import type { PageProps } from "../../../web/page.ts";
import { Page } from "../../../web/parts/page.tsx";
import { PanelSections } from "../../../web/parts/panels.tsx";
import type { TopicAction, TopicInput, TopicParts } from "../../../web/picture/contract.ts";
import { PageTopic } from "../../../web/picture/page-topic.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import type { MemoryData } from "../view/memory-view.ts";
import { type Comparison, nextArms } from "./comparison.ts";
import { useDetails } from "./details.ts";
import { MemoryPicture } from "./memory-picture.tsx";
import { type Lookup, lookupOf, outcomeOf } from "./outcome.ts";
import { useComparison } from "./use-comparison.ts";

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
