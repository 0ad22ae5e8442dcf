/**
 * The run at a glance: its incidents, and a lane for each kind of key event, on one time axis.
 * A press on a mark seeks to it. The keyboard and screen readers get a lane's events as a list, through its title.
 */
import { type CSSProperties, memo, type ReactNode } from "react";
import { SECOND_US } from "#beam/base/index.ts";
import type { MarkKind, TimelineMark } from "#worker/assigns/views.ts";
import { useTextScale, useWidth } from "../../../parts/charts/use-width.ts";
import { useMarks } from "../../../parts/event-lists.tsx";
import { MarkGlyph } from "../../../parts/mark-key.tsx";
import { type Axis, ticksOf, xOf } from "../../../parts/strip/strip-axis.ts";
import { layMarks, MARK_KINDS, MARK_STYLES } from "../../../parts/strip/strip-marks.ts";
import { formatTime } from "../../../parts/widgets/format.ts";
import { useAssigns } from "../../../state/hooks.ts";
import { useSession } from "../../../state/session-context.tsx";
import type { IncidentSpan } from "../view/event-digest.ts";
import "./event-lanes.css";

/** The width of a mark with its gap. */
const MARK_PX = 28;
const BAR_PX = 9;
/** Upper estimates of a character's width, in text of the usual size. */
const [LABEL_CHAR_PX, RESULT_CHAR_PX] = [7.2, 8.6];
/** Recoveries are drawn among the alerts that they end. */
type LaneKind = Exclude<MarkKind, "recovery">;
const LANES = MARK_KINDS.filter((kind) => kind !== "recovery");
const laneOf = ({ kind }: TimelineMark): LaneKind => (kind === "recovery" ? "alert" : kind);
const TITLES: Readonly<Record<LaneKind, string>> = {
  input: "Your actions",
  fault: "Script",
  election: "Elections",
  version: "Decisions",
  alert: "Alerts",
  restart: "Restarts",
  violation: "Violations",
};

interface EventLanesProps {
  /** Only the platform records incidents. */
  readonly incidents?: readonly IncidentSpan[] | undefined;
  readonly onList: (kind: MarkKind) => void;
}

export const EventLanes = memo(function EventLanes(props: EventLanesProps): ReactNode {
  const { incidents, onList } = props;
  const marks = useMarks();
  const endUs = useAssigns("timeline", ({ frontierUs }) => findAxisEndUs(frontierUs)) ?? SECOND_US;
  const { ref, width } = useWidth<HTMLDivElement>();
  const textScale = useTextScale(ref, width);
  const axis: Axis = { endUs, left: MARK_PX / 2, width: Math.max(0, width - MARK_PX) };
  return (
    <section className="card event-lanes" aria-label="Key events over time">
      {incidents && <IncidentLane {...{ incidents, axis, textScale }} />}
      {LANES.map((kind) => (
        <MarkLane
          key={kind}
          {...{ kind, axis, textScale, onList }}
          marks={marks.filter((mark) => laneOf(mark) === kind)}
        />
      ))}
      <div className="lanes-axis" ref={ref} aria-hidden="true">
        {ticksOf(axis).map((us) => (
          <span key={us} style={{ left: xOf(axis, us) }}>{`${us / SECOND_US} s`}</span>
        ))}
      </div>
      {incidents?.map(({ id, atUs, endUs }) => (
        <i
          key={id}
          className="lanes-band"
          style={{ translate: xOf(axis, atUs), width: xOf(axis, endUs) - xOf(axis, atUs) }}
        />
      ))}
      <Playhead axis={axis} />
    </section>
  );
});

/** Each bar has its problem before it and its result after it. Where only one side has room, the result comes first. */
function IncidentLane(props: {
  readonly incidents: readonly IncidentSpan[];
  readonly axis: Axis;
  readonly textScale: number;
}): ReactNode {
  const { incidents, axis, textScale } = props;
  const bars = incidents.map((incident) => {
    const left = xOf(axis, incident.atUs);
    return { ...incident, left, right: Math.max(left + BAR_PX, xOf(axis, incident.endUs)) };
  });
  const labels = placeIncidentLabels(bars, axis.width + MARK_PX, RESULT_CHAR_PX * textScale);
  return (
    <div className="lane lane-incidents">
      <p className="lane-title">Incidents</p>
      <div className="lane-track" aria-hidden="true">
        {bars.length === 0 && <span className="lane-label lane-none">None so far</span>}
        {bars.map(({ id, problem, result, isGood, left, right }, at) => (
          <div key={id} title={`${problem} ${result}`}>
            <i className="lane-incident" style={{ left, width: right - left }} />
            {labels[at]?.map(({ text, isInside, ...place }) => (
              <span
                key={text}
                className="lane-label lane-result"
                data-good={isGood && text === result}
                data-inside={isInside}
                style={place}
              >
                {text}
              </span>
            ))}
          </div>
        ))}
      </div>
    </div>
  );
}

interface MarkLaneProps extends Pick<EventLanesProps, "onList"> {
  readonly kind: LaneKind;
  readonly marks: readonly TimelineMark[];
  readonly axis: Axis;
  readonly textScale: number;
}

function MarkLane({ kind, marks, axis, textScale, onList }: MarkLaneProps): ReactNode {
  const session = useSession();
  if (marks.length === 0) return null;
  const drawn = layMarks(marks, axis, MARK_PX);
  const spans = drawn.map(({ x, mark }) => ({
    left: x - MARK_PX / 2,
    right: x + MARK_PX / 2,
    text: mark.label ?? mark.text,
  }));
  const labels = placeLabels(spans, axis.width + MARK_PX, LABEL_CHAR_PX * textScale);
  return (
    <div className="lane">
      <button type="button" className="row-button lane-title" title="List them" onClick={() => onList(kind)}>
        {TITLES[kind]}
      </button>
      <div className="lane-track" aria-hidden="true">
        {drawn.map(({ x, mark, count }, at) => (
          <div key={mark.id} title={`${formatTime(mark.atUs)}: ${mark.text}`}>
            <button
              type="button"
              className="bare-button lane-mark"
              tabIndex={-1}
              data-several={count > 1}
              style={{ left: x, "--lane": `var(${MARK_STYLES[mark.kind].token})` } as CSSProperties}
              onMouseDown={(event) => event.preventDefault()}
              onClick={() => void session.transport({ kind: "seek", us: mark.atUs })}
            >
              <MarkGlyph kind={mark.kind} />
            </button>
            {labels[at] && (
              <span className="lane-label" data-kind={kind} style={labels[at]}>
                <span>{mark.label ?? mark.text}</span>
              </span>
            )}
          </div>
        ))}
      </div>
    </div>
  );
}

/** It is drawn only in the past. */
function Playhead({ axis }: { readonly axis: Axis }): ReactNode {
  const us = useAssigns("timeline", ({ nowUs, frontierUs }) => (nowUs < frontierUs ? nowUs : null));
  return us == null ? null : <i className="lanes-playhead" style={{ translate: xOf(axis, us) }} />;
}

// The arithmetic of the lanes: the end of their axis, and the room of each label.

const AXIS_MIN_US = 4 * SECOND_US;
const LABEL_LINES_MAX = 2;
/** A label with this much room after its mark stays there. */
const LABEL_AMPLE_PX = 300;
const LABEL_GAP_PX = 6;

/** The axis grows in steps of at most a tenth of its length, and at least a second, so that the marks mostly stand still. */
export function findAxisEndUs(frontierUs: number): number {
  let stepUs = SECOND_US;
  while (stepUs * 100 <= frontierUs) stepUs *= 10;
  return Math.max(AXIS_MIN_US, Math.ceil(frontierUs / stepUs) * stepUs);
}

interface LabelPlace {
  readonly left: number;
  readonly width: number;
  readonly textAlign: "left" | "right";
}

interface Stretch {
  readonly left: number;
  readonly right: number;
}

/** The place of a text in a gap, unless it would need too many lines. No label is ever cut. */
function fitLabel(
  text: string,
  gap: Stretch,
  textAlign: LabelPlace["textAlign"],
  charPx: number,
): LabelPlace | undefined {
  const width = gap.right - gap.left - 2 * LABEL_GAP_PX;
  const columns = Math.floor(width / charPx);
  let [lines, used] = [1, -1];
  for (const { length } of text.split(" ")) {
    if (length > columns) return undefined;
    [lines, used] = used + 1 + length > columns ? [lines + 1, length] : [lines, used + 1 + length];
  }
  return text === "" || lines > LABEL_LINES_MAX
    ? undefined
    : { left: gap.left + LABEL_GAP_PX, width, textAlign };
}

/**
 * Gives each mark's label the gap after it, or the one before it if that is free and wider. No two labels share a gap.
 * The marks are in order from left to right, and a label without room is undefined.
 */
export function placeLabels(
  marks: readonly (Stretch & { readonly text: string })[],
  widthPx: number,
  charPx: number,
): readonly (LabelPlace | undefined)[] {
  let isGapFree = true;
  return marks.map(({ left, right, text }, at) => {
    const before = isGapFree
      ? fitLabel(text, { left: marks[at - 1]?.right ?? 0, right: left }, "right", charPx)
      : undefined;
    const after = fitLabel(text, { left: right, right: marks[at + 1]?.left ?? widthPx }, "left", charPx);
    const isAfter = after !== undefined && after.width >= Math.min(before?.width ?? 0, LABEL_AMPLE_PX);
    isGapFree = !isAfter;
    return isAfter ? after : before;
  });
}

interface IncidentLabel extends LabelPlace {
  readonly text: string;
  /** It stands on its bar. */
  readonly isInside: boolean;
}

/** The labels of each bar: its problem before it and its result after it, or on the bar. Failing that, both in one label, or the result alone. */
export function placeIncidentLabels(
  bars: readonly (Stretch & { readonly problem: string; readonly result: string })[],
  widthPx: number,
  charPx: number,
): readonly (readonly IncidentLabel[])[] {
  let isGapFree = true;
  return bars.map((bar, at) => {
    const { problem, result } = bar;
    const before = { left: isGapFree ? (bars[at - 1]?.right ?? 0) : bar.left, right: bar.left };
    const after = { left: bar.right, right: bars[at + 1]?.left ?? widthPx };
    const put = (text: string, gap: Stretch): IncidentLabel | undefined => {
      const place = fitLabel(text, gap, gap === before ? "right" : "left", charPx);
      return place && { ...place, text, isInside: gap === bar };
    };
    const choices = [
      [put(problem, before), put(result, after)],
      [put(problem, bar), put(result, after)],
      [put(problem, before), put(result, bar)],
      ...[`${problem} ${result}`.trim(), result].flatMap((text) =>
        [after, bar, before].map((gap) => [put(text, gap)]),
      ),
    ];
    const labels = choices.find((choice) => choice.every((label) => label !== undefined)) ?? [];
    isGapFree = labels.every(({ left }) => left < bar.right);
    return labels;
  });
}
