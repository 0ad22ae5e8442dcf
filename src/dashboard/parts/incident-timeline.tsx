/** Overlapping faults on one time axis, above the agents' trials and the failed requests, beside one card with the present state. */

import { type CSSProperties, type ReactNode, useRef, useState } from "react";
import { formatCount, formatSeconds } from "#analysis/figures/numbers.ts";
import { actionTarget, type Incident, type Timeline, type TimelineBar } from "#analysis/incident/incident.ts";
import { resultCard } from "#analysis/incident/result-card.ts";
import { describeBar, describeMark, listTimeline } from "#analysis/incident/timeline-text.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { compareStore } from "../state/compare-store.ts";
import { uiStore, useUi } from "../state/hooks.ts";
import { select, setPage } from "../state/ui-store.ts";
import { useComparison } from "../state/use-comparison.ts";
import { lazyComponent } from "./loading/lazy-component.tsx";
import { StoryCards } from "./story-cards.tsx";
import { unbroken } from "./widgets/format.ts";
import "./incident-timeline.css";

const Menu = lazyComponent(async () => (await import("./aria/menu.tsx")).Menu, {
  subject: "The menu",
  place: "floating",
  close: ({ onOpenChange }) => onOpenChange(false),
});

/** A time as a share of the axis. Null stands for the present. */
type Scale = (us: number | null) => number;

/** A bar that shares its row has a label only if it covers this share of the axis. */
const LABELLED_SHARE = 0.15;

export function IncidentTimeline({ incident }: { readonly incident: Incident }): ReactNode {
  const locks = useUi((state) => state.display.lock);
  const { timeline, why } = incident;
  if (timeline === undefined) return null;
  const { tone, title, detail } = resultCard(incident);
  const actions = (
    <>
      {!locks.includes("tools") && <CompareButton bars={timeline.bars} />}
      {!locks.includes("lens") && (
        <button type="button" onClick={() => setPage(uiStore, "events")}>
          Events
        </button>
      )}
      <button type="button" onClick={() => select(uiStore, why)}>
        Why?
      </button>
    </>
  );
  return (
    <StoryCards
      cards={[{ tone, title: unbroken(title), detail: detail && unbroken(detail), actions }]}
      picture={
        <li className="incident-timeline" data-tone="neutral">
          <Picture timeline={timeline} />
          <ul aria-label="Timeline">
            {listTimeline(timeline).map((line, at) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: two lines can have the same text.
              <li key={at}>{unbroken(line)}</li>
            ))}
          </ul>
        </li>
      }
    />
  );
}

function place(from: number, to = from): CSSProperties {
  return { left: `${100 * from}%`, width: `${100 * (to - from)}%` };
}

function Picture({ timeline }: { readonly timeline: Timeline }): ReactNode {
  const { fromS, toS, bars, marks, seconds } = timeline;
  const spanS = Math.max(1, toS - fromS);
  const scale: Scale = (us) => (us === null ? 1 : Math.min(1, Math.max(0, (us / SECOND_US - fromS) / spanS)));
  const ticks = listTicks(fromS, fromS + spanS);
  return (
    <div className="timeline-picture" aria-hidden="true">
      {arrangeRows(bars).map((row) => (
        <Row key={row.lanes[0]?.[0]?.input} title={row.title}>
          <Bars row={row} scale={scale} />
        </Row>
      ))}
      {marks.length > 0 && (
        <Row title="Tuning">
          <Marks marks={marks} scale={scale} />
        </Row>
      )}
      {seconds.length > 0 && (
        <Row
          title={
            <>
              <span data-harm="failed">Failed</span> and <span data-harm="late">late</span>
            </>
          }
        >
          <Harm seconds={seconds} scale={scale} />
        </Row>
      )}
      {bars.some(({ steps }) => steps.some(({ atUs }) => atUs !== null)) && (
        <span className="timeline-key">Response</span>
      )}
      <div className="timeline-axis">
        {ticks.map((atS) => (
          <span key={atS} style={place(scale(atS * SECOND_US))}>
            <span>{`${atS}\u00a0s`}</span>
          </span>
        ))}
      </div>
    </div>
  );
}

function Row({ title, children }: { readonly title: ReactNode; readonly children: ReactNode }): ReactNode {
  return (
    <>
      <b>{title}</b>
      <div className="timeline-lane">{children}</div>
    </>
  );
}

function Note({
  place: [side, left, right],
  parts,
}: {
  readonly place: NotePlace;
  /** Those that do not fit are left out whole. */
  readonly parts: readonly string[];
}): ReactNode {
  return (
    <span className="timeline-note" data-side={side} style={place(left, right)}>
      {[...new Set(parts)].map((part) => (
        <span key={part}>{part}</span>
      ))}
    </span>
  );
}

function Bars({
  row: { lanes, title },
  scale,
}: {
  readonly row: TimelineRow;
  readonly scale: Scale;
}): ReactNode {
  const isAlone = lanes.flat().length === 1;
  return lanes.flatMap((lane, depth) =>
    lane.map((bar) => {
      const [from, to] = [scale(bar.fromUs), scale(bar.toUs)];
      // A note begins where its bar does, so it leaves out the cure, which is the bar's end.
      const responses = bar.steps.flatMap(({ text, isCure }) => (isCure ? [] : text));
      const steps = [...(bar.title === title ? [] : [bar.title]), ...responses];
      const parts = steps.length > 0 ? steps : [bar.text];
      const hasRoom = isAlone || (lanes.length === 1 && to - from >= LABELLED_SHARE);
      return (
        <div
          key={bar.input}
          style={{ top: `${(100 * depth) / lanes.length}%`, height: `${100 / lanes.length}%` }}
        >
          {/* biome-ignore lint/a11y: Events has the same explanation for the keyboard. */}
          <span
            className="timeline-bar"
            data-stands={bar.isFault && bar.toUs === null}
            style={place(from, to)}
            title={describeBar(bar)}
            onClick={() => select(uiStore, actionTarget(bar.input))}
          />
          {bar.steps.map(({ atUs, text }) =>
            atUs === null ? null : (
              <span key={atUs + text} className="timeline-step" style={{ left: place(scale(atUs)).left }} />
            ),
          )}
          {isAlone && <Note place={findNotePlace(from, to)} parts={parts} />}
          {hasRoom && !isAlone && (
            <Note place={["within", from, to]} parts={bar.title === title ? parts : [bar.title]} />
          )}
        </div>
      );
    }),
  );
}

function Marks({ marks, scale }: Pick<Timeline, "marks"> & { readonly scale: Scale }): ReactNode {
  const changes = marks.filter(({ kind }) => kind !== "trial" && kind !== "check");
  const named = changes.length > 0 ? changes : marks.slice(-1);
  const places = placeMarkNotes(named.map(({ fromUs, toUs }) => [scale(fromUs), scale(toUs)]));
  const verb = {
    trial: "trial of",
    check: "check with",
    change: "",
    move: "controller:",
    rollback: "back to",
  };
  return (
    <>
      {marks.map((mark) => (
        <span
          key={`${mark.kind} ${mark.fromUs} ${mark.values}`}
          className="timeline-mark"
          data-kind={mark.kind}
          data-harmful={mark.isHarmful || mark.kind === "rollback"}
          style={place(scale(mark.fromUs), scale(mark.toUs))}
          title={describeMark(mark)}
        />
      ))}
      {named.map(({ kind, values, fromUs }, at) => {
        const notePlace = places[at];
        const text =
          `${verb[kind]} ${kind === "change" || kind === "move" ? values.replace(/^(an?|the) /, "") : values}`.trim();
        return notePlace && <Note key={`${kind} ${fromUs} ${values}`} place={notePlace} parts={[text]} />;
      })}
    </>
  );
}

function Harm({ seconds, scale }: Pick<Timeline, "seconds"> & { readonly scale: Scale }): ReactNode {
  const highest = Math.max(1, ...seconds.map(({ failed, late }) => failed + late));
  const [first = 0, last = 0] = [seconds[0], seconds.at(-1)].map((one) => (one?.atS ?? 0) * SECOND_US);
  const [peakPlace] = placeMarkNotes([[scale(first - SECOND_US), scale(last)]]);
  const columns = seconds.map(({ atS, failed, late }) => (
    <span
      key={atS}
      className="timeline-second"
      style={place(scale((atS - 1) * SECOND_US), scale(atS * SECOND_US))}
      title={`From ${atS - 1} to ${atS} s: ${formatCount(failed)} failed, ${formatCount(late)} late`}
    >
      {(late > 0 || failed === 0) && (
        <span data-harm="late" style={{ height: `${(100 * late) / highest}%` }} />
      )}
      {failed > 0 && <span data-harm="failed" style={{ height: `${(100 * failed) / highest}%` }} />}
    </span>
  ));
  return (
    <>
      {columns}
      {peakPlace && highest > 1 && (
        <Note place={peakPlace} parts={[`up to ${formatCount(highest)} a second`]} />
      )}
    </>
  );
}

/** The timeline names no cause. A second run without one of its faults shows what that has cost. */
export function CompareButton({
  bars,
  className,
}: Pick<Timeline, "bars"> & { readonly className?: string }): ReactNode {
  const [isOpen, setIsOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const comparison = useComparison();
  const entryOf = ({ title, text, fromUs, action }: TimelineBar) => {
    const inputs = comparison.readRun()?.inputs ?? [];
    const input = inputs.find(
      (one) => one.atUs === fromUs && one.action.kind === action.kind && one.action.target === action.target,
    );
    return {
      title: `${title}, at ${formatSeconds(fromUs / SECOND_US)}`,
      description: text,
      // A scenario's own script is in both runs.
      isDisabled: input === undefined,
      run: () => {
        compareStore.setState({ isOpen: true });
        if (input) void comparison.start({ kind: "without_input", input, isWholePress: true });
      },
    };
  };
  return (
    <>
      <button
        ref={button}
        className={className}
        type="button"
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setIsOpen(true)}
      >
        Compare without one fault
      </button>
      {isOpen ? (
        <Menu
          label="Compare without"
          groups={[{ title: "Compare without", entries: bars.map(entryOf) }]}
          triggerRef={button}
          onOpenChange={setIsOpen}
          isOpen
          isDense
        />
      ) : null}
    </>
  );
}

// Arranges an incident's timeline, so that any number of faults fits the height of the cards.

export interface TimelineRow {
  readonly title: string;
  /** Bars that overlap in time are in different lanes, which divide the row's height. */
  readonly lanes: readonly (readonly TimelineBar[])[];
}

/** With more titles than this, each family of faults gets one row. There are no more families than that. */
const ROWS_MAX = 4;
/** A shorter fault, such as a kill, is drawn on top of a longer one. */
const BRIEF_US = 300_000;
const TICKS_MAX = 8;

export function arrangeRows(bars: readonly TimelineBar[]): readonly TimelineRow[] {
  const key = new Set(bars.map(({ title }) => title)).size > ROWS_MAX ? "family" : "title";
  const groups = [...new Set(bars.map((bar) => bar[key]))].map((name) =>
    divideLanes(bars.filter((bar) => bar[key] === name)),
  );
  // While there is room, each lane gets a row of its own, which is high enough for labels.
  const rows = groups.flat().length > ROWS_MAX ? groups : groups.flat().map((lane) => [lane]);
  return rows.map((lanes) => {
    const [first, ...others] = lanes.flat() as [TimelineBar, ...TimelineBar[]];
    return { title: others.every(({ title }) => title === first.title) ? first.title : first.family, lanes };
  });
}

function divideLanes(bars: readonly TimelineBar[]): readonly (readonly TimelineBar[])[] {
  const lanes: TimelineBar[][] = [];
  for (const bar of bars) {
    const isBrief = (bar.toUs ?? Infinity) - bar.fromUs < BRIEF_US;
    const free = lanes.find((lane) => isBrief || lane.every(({ toUs }) => (toUs ?? Infinity) <= bar.fromUs));
    if (free) free.push(bar);
    else lanes.push([bar]);
  }
  return lanes;
}

/** Round times on the axis, in seconds. */
function listTicks(fromS: number, toS: number): readonly number[] {
  const stepS = [1, 2, 5, 10, 20, 50, 100, 200].find((step) => (toS - fromS) / step <= TICKS_MAX) ?? 500;
  const firstS = Math.ceil(fromS / stepS) * stepS;
  return Array.from({ length: Math.floor((toS - firstS) / stepS) + 1 }, (_, at) => firstS + at * stepS);
}

/** Both ends are shares of the axis. */
export type NotePlace = readonly [side: "before" | "within" | "after", left: number, right: number];

/** The widest space for a text: before, within or after a stretch. */
function findNotePlace(from: number, to: number): NotePlace {
  if (to - from >= Math.max(from, 1 - to)) return ["within", from, to];
  return from > 1 - to ? ["before", 0, from] : ["after", to, 1];
}

/** A narrower space holds no readable label. */
const NOTE_SHARE_MIN = 0.17;

/** A place beside each stretch, where one is free. The oldest chooses first, and no two places overlap. */
export function placeMarkNotes(
  stretches: readonly (readonly [from: number, to: number])[],
): readonly (NotePlace | undefined)[] {
  let free = 0;
  return stretches.map(([from, to], at): NotePlace | undefined => {
    const [start, end] = [free, stretches[at + 1]?.[0] ?? 1];
    const place: NotePlace = from - start > end - to ? ["before", start, from] : ["after", to, end];
    const fits = place[2] - place[1] >= NOTE_SHARE_MIN;
    free = fits ? Math.max(to, place[2]) : to;
    return fits ? place : undefined;
  });
}
