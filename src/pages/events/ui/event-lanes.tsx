/**
 * The run at a glance: its incidents, a lane for each kind of key event, and the simulator's activity, on one time axis.
 * A press on a mark seeks to it. The keyboard and screen readers get a lane's events as a list, through its title.
 */
import { type CSSProperties, memo, type ReactNode } from "react";
import { SECOND_US } from "../../../engine/base/index.ts";
import type { MarkKind, TimelineMark } from "../../../host/assigns/views.ts";
import { useWidth } from "../../../web/charts/use-width.ts";
import { useMarks } from "../../../web/parts/event-lists.tsx";
import { MarkGlyph } from "../../../web/shell/mark-key.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { type Axis, ticksOf, xOf } from "../../../web/shell/strip-axis.ts";
import { layMarks, MARK_KINDS, MARK_STYLES } from "../../../web/shell/strip-marks.ts";
import { useAssigns } from "../../../web/state/hooks.ts";
import { formatCount, formatTime } from "../../../web/widgets/format.ts";
import type { IncidentSpan } from "../view/event-digest.ts";
import { binActivity, findAxisEndUs, placeLabels } from "./lane-layout.ts";
import "./event-lanes.css";

/** The width of a mark with its gap. */
const MARK_PX = 28;
const BAR_PX = 9;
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
  const axis: Axis = { endUs, left: MARK_PX / 2, width: Math.max(0, width - MARK_PX) };
  return (
    <section className="card event-lanes" aria-label="Key events over time">
      {incidents && <IncidentLane {...{ incidents, axis }} />}
      {LANES.map((kind) => (
        <MarkLane
          key={kind}
          {...{ kind, axis, onList }}
          marks={marks.filter((mark) => laneOf(mark) === kind)}
        />
      ))}
      <ActivityLane axis={axis} />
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

/** Each bar has its problem before it and its result after it. */
function IncidentLane(props: {
  readonly incidents: readonly IncidentSpan[];
  readonly axis: Axis;
}): ReactNode {
  const { incidents, axis } = props;
  const bars = incidents.map((incident) => {
    const left = xOf(axis, incident.atUs);
    return { ...incident, left, right: Math.max(left + BAR_PX, xOf(axis, incident.endUs)) };
  });
  const ends = bars.flatMap(({ left, right }) => [
    { left, right },
    { left: right, right },
  ]);
  const labels = placeLabels(ends, axis.width + MARK_PX);
  return (
    <div className="lane">
      <p className="lane-title">Incidents</p>
      <div className="lane-track" aria-hidden="true">
        {bars.length === 0 && <span className="lane-label lane-none">None so far</span>}
        {bars.map(({ id, problem, result, isGood, left, right }, at) => {
          const [before, after] = [labels[2 * at], labels[2 * at + 1]];
          return (
            <div key={id} title={`${problem} ${result}`}>
              <i className="lane-incident" style={{ left, width: right - left }} />
              {before && (
                <span className="lane-label lane-result" style={before}>
                  {after ? problem : `${problem} ${result}`}
                </span>
              )}
              {after && (
                <span className="lane-label lane-result" data-good={isGood} style={after}>
                  {result}
                </span>
              )}
            </div>
          );
        })}
      </div>
    </div>
  );
}

interface MarkLaneProps extends Pick<EventLanesProps, "onList"> {
  readonly kind: LaneKind;
  readonly marks: readonly TimelineMark[];
  readonly axis: Axis;
}

function MarkLane({ kind, marks, axis, onList }: MarkLaneProps): ReactNode {
  const session = useSession();
  if (marks.length === 0) return null;
  const drawn = layMarks(marks, axis, MARK_PX);
  const spans = drawn.map(({ x }) => ({ left: x - MARK_PX / 2, right: x + MARK_PX / 2 }));
  const labels = placeLabels(spans, axis.width + MARK_PX);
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

/** A step is one message or timer that the simulator has handled. */
function ActivityLane({ axis }: { readonly axis: Axis }): ReactNode {
  const density = useAssigns("timeline", (timeline) => timeline.density);
  const { total, stepUs, shares } = binActivity(density, axis.endUs, axis.width / BAR_PX);
  const step = (stepUs / axis.endUs) * axis.width;
  const bars = shares.map((share, at) => `M${axis.left + at * step} 100v${-100 * share}h${0.8 * step}V100z`);
  return (
    <div className="lane lane-activity">
      <p className="lane-title">
        Activity <span className="hint">{`${formatCount(total)} steps`}</span>
      </p>
      <div className="lane-track" aria-hidden="true">
        <svg viewBox={`0 0 ${axis.width + MARK_PX} 100`} preserveAspectRatio="none" aria-hidden="true">
          <path d={bars.join("")} />
        </svg>
      </div>
    </div>
  );
}

/** It is drawn only in the past. */
function Playhead({ axis }: { readonly axis: Axis }): ReactNode {
  const us = useAssigns("timeline", ({ nowUs, frontierUs }) => (nowUs < frontierUs ? nowUs : null));
  return us == null ? null : <i className="lanes-playhead" style={{ translate: xOf(axis, us) }} />;
}
