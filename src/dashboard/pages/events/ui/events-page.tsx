/**
 * The key events over time, above a list that the user chooses. The log has domain events or the raw trace, newest first, beside the causes
 * of the selected one. It follows the run until the user scrolls or moves in it, then pauses and counts newer events.
 */

import { type ReactNode, useCallback, useEffect, useId } from "react";
import { isEventId } from "#beam/base/index.ts";
import type { EventsAssigns, MarkKind, WhyAssigns } from "#worker/assigns/views.ts";
import type { PageProps } from "../../../page.ts";
import { useWidth } from "../../../parts/charts/use-width.ts";
import { KeyEventList, NarrationList } from "../../../parts/event-lists.tsx";
import { PageIntro } from "../../../parts/story-cards.tsx";
import { FilterBox } from "../../../parts/widgets/filter-box.tsx";
import { formatCount } from "../../../parts/widgets/format.ts";
import { usePush } from "../../../parts/widgets/use-push.ts";
import { isEvent, isFold } from "../../../parts/widgets/why-messages.ts";
import { counted } from "../../../parts/widgets/words.ts";
import { useUi } from "../../../state/hooks.ts";
import { useSession } from "../../../state/session-context.tsx";
import type { IncidentSpan } from "../view/event-digest.ts";
import { EventLanes } from "./event-lanes.tsx";
import { EventLog } from "./event-log.tsx";
import { type EventParams, LIMIT_STEP, nextLimit, readEventParams, toggleKind } from "./event-params.ts";
import { useLog } from "./use-log.ts";
import { WhyPanel } from "./why-panel.tsx";
import "./events.css";

const NARROW_PX = 720;
/** Below this width, the log drops columns to make room for the causes panel. */
const TIGHT_PX = 1_080;

const INTRO = "What has happened in this run, and why.";

const TABS = [
  ["events", "All events"],
  ["trace", "Raw trace"],
] as const;

/** A list besides the log, which the menu offers. */
export interface EventSource {
  readonly id: string;
  readonly title: string;
  /** The page opens on it. */
  readonly isDefault?: boolean;
  /** The lanes stand above it. */
  readonly hasLanes?: boolean;
  readonly panel: ReactNode;
}

/** What the platform adds to the page. */
interface Additions {
  readonly sources?: readonly EventSource[];
  readonly incidents?: readonly IncidentSpan[] | undefined;
  readonly buttons?: ReactNode;
}

export function PageComponent(all: PageProps<"events"> & Additions): ReactNode {
  const { sources: added = [], incidents, buttons, ...props } = all;
  const { params } = props;
  const push = usePush(props);
  const sources = [...listSources(params["kind"]), ...added];
  const first = sources.find(({ isDefault }) => isDefault);
  const source = sources.find(({ id }) => id === (params["tab"] ?? first?.id));
  const tab = source?.id ?? (params["tab"] === "trace" ? "trace" : "events");
  const { select } = readEventParams(params);
  useSelectedEvent(props, select, push, source !== undefined);
  useLevel(props, push);
  const onList = useCallback((kind: MarkKind) => push({ tab: "keyEvents", kind }), [push]);
  const choices = [...TABS, ...sources.map(({ id, title }) => [id, title] as const)].sort(
    ([a], [b]) => Number(b === first?.id) - Number(a === first?.id),
  );
  const menu = (
    <select
      aria-label="Source of events"
      value={tab}
      onChange={({ target }) => push({ tab: target.value, kinds: [], kind: null })}
    >
      {choices.map(([id, title]) => (
        <option key={id} value={id}>
          {title}
        </option>
      ))}
    </select>
  );
  // Where the page opens on the log, the lanes give their room to the causes of an event.
  const hasLanes = source ? source.hasLanes : first === undefined && tab === "events" && select === null;
  return (
    <div className="events-sources" data-source={tab}>
      {/* Without a feature's digest, the shell's headline tells the outcome of an action. */}
      <header>
        {first ? (
          <PageIntro text={INTRO}>
            {buttons}
            {menu}
          </PageIntro>
        ) : (
          <div className="control-row events-lead">
            <p>{INTRO}</p>
            {menu}
          </div>
        )}
      </header>
      {hasLanes && <EventLanes {...{ incidents, onList }} />}
      <div key={tab}>{source ? source.panel : <EventList {...props} />}</div>
    </div>
  );
}

function listSources(kind: unknown): readonly EventSource[] {
  const lists = [
    ["keyEvents", "Key events", <KeyEventList key={String(kind)} firstKind={kind} />],
    ["narration", "Narration", <NarrationList key="narration" />],
  ] as const;
  return lists.map(([id, title, list]) => ({
    id,
    title,
    hasLanes: true,
    panel: <div className="card page-card">{list}</div>,
  }));
}

function EventList(props: PageProps<"events">) {
  const params = readEventParams(props.params);
  const query = `${params.filter} ${params.node} ${params.kinds.join()} ${params.routine} ${props.assigns.source}`;
  const { assigns } = props;
  const { ref, width } = useWidth<HTMLElement>();
  const log = useLog(assigns, query);
  const change = (part: Partial<EventParams>) => {
    log.follow();
    props.setParams({ ...props.params, ...part, limit: LIMIT_STEP });
  };
  const session = useSession();
  const ask = (id: string | null) => {
    props.select(id);
    props.setParams({ ...props.params, select: id, unfold: [] });
  };
  const go = (event: string) => {
    props.select(event);
    void session.transport({ kind: "seek_event", event });
  };
  const onWindow = (from: number, count: number) => {
    const loaded = {
      loaded: log.rows.length,
      newer: log.newer,
      matching: assigns.matching,
      limit: params.limit,
    };
    const limit = nextLimit(from + count, loaded);
    if (limit !== null) props.setParams({ ...props.params, limit });
  };
  return (
    <section
      className="card page-card events-page"
      aria-label="Events"
      ref={ref}
      data-explaining={assigns.source === "events" && params.select !== null && isEventId(props.selection)}
    >
      <EventFilters assigns={assigns} params={params} onChange={change} />
      <div className="events-body">
        <EventLog
          log={log}
          query={query}
          isRaw={assigns.source === "trace"}
          room={roomOf(width, params.select !== null)}
          selected={params.select}
          filtered={assigns.total > 0}
          onAsk={(row) =>
            isEvent(row)
              ? ask(row.id)
              : void session.transport({ kind: "seek", us: Math.max(0, row.atUs - 1) })
          }
          onWindow={onWindow}
          onClear={() => change({ filter: "", node: "", kinds: [] })}
        />
        {params.select === null ? null : (
          <WhyPanel
            why={answerTo(params.select, props.assigns.why)}
            selected={props.selection}
            onGo={go}
            onSeek={(us) => void session.transport({ kind: "seek", us })}
            onUnfold={(fold) => props.setParams({ ...props.params, unfold: [...params.unfold, fold] })}
            onClose={() => ask(null)}
          />
        )}
      </div>
    </section>
  );
}

function roomOf(width: number, hasCauses: boolean): "wide" | "tight" | "narrow" {
  if (width === 0) return "wide";
  if (width < NARROW_PX) return "narrow";
  return hasCauses && width < TIGHT_PX ? "tight" : "wide";
}

/** The hooks below both set parameters on mount, and share this function so that neither overwrites the other. */
type Push = ReturnType<typeof usePush>;

/**
 * Explains an event selected elsewhere (narration, inspector, URL) at once. Selecting a step of the displayed chain does
 * not replace the chain.
 */
function useSelectedEvent(
  { selection, assigns }: PageProps<"events">,
  asked: string | null,
  push: Push,
  isAddedSource: boolean,
): void {
  const steps = [...(assigns.why?.story.steps ?? []), ...(assigns.why?.steps ?? [])];
  const isStep = steps.some((step) => !isFold(step) && step.id === selection);
  // Only the log can explain an event.
  const tab = isAddedSource ? { tab: "events" } : {};
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new selection asks; closing the chain must not.
  useEffect(() => {
    if (isEventId(selection) && selection !== asked && !(isStep && asked !== null))
      push({ select: selection, unfold: [], ...tab });
  }, [selection]);
}

/** Passes the user's chosen narration level to the view. */
function useLevel({ params }: PageProps<"events">, push: Push): void {
  const level = useUi((state) => state.level);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only another choice asks again.
  useEffect(() => {
    if ((params["level"] ?? "operator") !== level) push({ level });
  }, [level]);
}

/** Returns the chain only if it is for the requested event: the answer to an older request may still be present. */
function answerTo(asked: string | null, why: WhyAssigns | null): WhyAssigns | null {
  return why?.event === asked ? why : null;
}

// The filters above the log: text, node, and a chip per event kind with its count.

interface EventFiltersProps {
  readonly assigns: EventsAssigns;
  readonly params: EventParams;
  readonly onChange: (change: Partial<EventParams>) => void;
}

function EventFilters({ assigns, params, onChange }: EventFiltersProps) {
  const id = useId();
  const { matching, kept, kinds } = assigns;
  const result =
    matching === kept ? keptWords(assigns) : `${formatCount(matching)} of ${formatCount(kept)} match`;
  return (
    <header className="event-filters">
      <div className="control-row event-filter-line">
        <FilterBox
          label="Filter events"
          placeholder={assigns.source === "trace" ? "text, pid or event id" : "any text"}
          value={params.filter}
          result={result}
          onChange={(filter) => onChange({ filter })}
        />
        <label className="event-node" htmlFor={id}>
          on
          <select
            id={id}
            value={params.node}
            onChange={(event) => onChange({ node: event.currentTarget.value })}
          >
            <option value="">all nodes</option>
            {withChosen(assigns.nodes, params.node).map((node) => (
              <option key={node} value={node}>
                {assigns.nodeLabels?.[node] ?? node}
              </option>
            ))}
          </select>
        </label>
        {assigns.source === "trace" ? null : (
          <Chip
            label="Include routine events"
            count={null}
            pressed={params.routine}
            onPress={() => onChange({ routine: !params.routine })}
          />
        )}
        <p className="hint event-count number">{result}</p>
      </div>
      <fieldset className="event-kinds" data-source={assigns.source}>
        <legend className="visually-hidden">
          {`Event kinds; counts cover the newest ${formatCount(kept)}`}
        </legend>
        <Chip
          label={assigns.source === "trace" ? "all kinds" : "All"}
          count={null}
          pressed={params.kinds.length === 0}
          onPress={() => onChange({ kinds: [] })}
        />
        {withChosen(Object.keys(kinds), ...params.kinds).map((kind) => (
          <Chip
            key={kind}
            label={kind}
            count={kinds[kind] ?? 0}
            pressed={params.kinds.includes(kind)}
            onPress={() => onChange({ kinds: toggleKind(params.kinds, kind) })}
          />
        ))}
      </fieldset>
    </header>
  );
}

interface ChipProps {
  readonly label: string;
  readonly count: number | null;
  readonly pressed: boolean;
  readonly onPress: () => void;
}

function Chip({ label, count, pressed, onPress }: ChipProps) {
  return (
    <button type="button" className="button event-chip" aria-pressed={pressed} onClick={onPress}>
      {label}
      {count === null ? null : <span className="event-chip-count">{formatCount(count)}</span>}
    </button>
  );
}

/** What the log holds: all events of the run, or the newest of them. */
function keptWords({ kept, total }: EventsAssigns): string {
  return kept === total
    ? counted(total, "event")
    : `newest ${formatCount(kept)} of ${counted(total, "event")}`;
}

/** Keeps a chosen filter in the options even when no retained event matches it. */
function withChosen(known: readonly string[], ...chosen: readonly string[]): readonly string[] {
  return [...known, ...chosen.filter((one) => one !== "" && !known.includes(one))];
}
