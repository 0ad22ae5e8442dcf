/**
 * The run at a glance: its incidents, and a lane for each kind of key event, on one time axis.
 * A press on a mark seeks to it. The keyboard and screen readers get a lane's events as a list, through its title.
 */
import { type CSSProperties, memo, type ReactNode } from "react";
import { SECOND_US } from "../../../engine/base/index.ts";
import type { MarkKind, TimelineMark } from "../../../host/assigns/views.ts";
import { useTextScale, useWidth } from "../../../web/charts/use-width.ts";
import { useMarks } from "../../../web/parts/event-lists.tsx";
import { MarkGlyph } from "../../../web/shell/mark-key.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { type Axis, ticksOf, xOf } from "../../../web/shell/strip-axis.ts";
import { layMarks, MARK_KINDS, MARK_STYLES } from "../../../web/shell/strip-marks.ts";
import { useAssigns } from "../../../web/state/hooks.ts";
import { formatTime } from "../../../web/widgets/format.ts";
import type { IncidentSpan } from "../view/event-digest.ts";
import { findAxisEndUs, placeIncidentLabels, placeLabels } from "./lane-layout.ts";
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
