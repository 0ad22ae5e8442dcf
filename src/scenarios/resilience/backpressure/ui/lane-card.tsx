/**
 * One lane: callers on the left, the mailbox as a vessel that fills up, the server on the right. The vessels of all lanes share
 * one scale; its colour says how long the oldest call has waited, and the text beside it says the same.
 */
import type { CSSProperties } from "react";
import { formatCount, formatDuration, formatNumber } from "../../../../web/widgets/format.ts";
import type { QueueLane } from "../view/queues-assigns.ts";
import { ageShare, isOverloaded, POLICY_WORDS } from "./queue-messages.ts";

export interface LaneCardProps {
  readonly lane: QueueLane;
  readonly scale: number;
  readonly isSelected: boolean;
  readonly select: (target: string | null) => void;
}

export function LaneCard({ lane, scale, isSelected, select }: LaneCardProps) {
  const { id, pid, waiting, oldestMs, sentPerSecond, servedPerSecond, ceilingPerSecond } = lane;
  return (
    <li className="queue-lane" data-selected={isSelected}>
      <h3 className="queue-name">
        <button type="button" className="queue-select" aria-pressed={isSelected} onClick={() => select(pid)}>
          {id}
        </button>
        <span className="queue-policy">{POLICY_WORDS[lane.policy]}</span>
      </h3>
      <Vessel lane={lane} scale={scale} />
      <dl className="queue-facts">
        <Fact name="waiting" value={formatCount(waiting)} strong />
        <Fact name="oldest" value={waiting === 0 ? "–" : formatDuration(oldestMs * 1_000)} strong />
        <Fact name="arrival rate" value={formatNumber(sentPerSecond, "/s")} isAlarming={isOverloaded(lane)} />
        <Fact name="throughput" value={formatNumber(servedPerSecond, "/s")} />
        <Fact name="capacity" value={formatNumber(ceilingPerSecond, "/s")} />
        {lane.timeoutMs === null ? (
          <Fact name="dropped" value={shareText(lane.lost, lane.sent)} isAlarming={lane.lost > 0} />
        ) : (
          <Fact name="timeouts" value={formatCount(lane.timedOut)} isAlarming={lane.timedOut > 0} />
        )}
      </dl>
    </li>
  );
}

function shareText(part: number, whole: number): string {
  return formatNumber(whole === 0 ? 0 : (100 * part) / whole, "%");
}

function Vessel({ lane, scale }: Pick<LaneCardProps, "lane" | "scale">) {
  const percent = (calls: number) => `${Math.min(100, (100 * calls) / scale)}%`;
  const style = { width: percent(lane.waiting), "--queue-age": `${100 * ageShare(lane)}%` } as CSSProperties;
  return (
    <div className="queue-vessel" aria-hidden="true">
      <span className="queue-level" style={style} />
      {lane.waitingMax === null ? null : (
        <span className="queue-bound" style={{ left: percent(lane.waitingMax) }} />
      )}
    </div>
  );
}

interface FactProps {
  readonly name: string;
  readonly value: string;
  readonly strong?: boolean;
  readonly isAlarming?: boolean;
}

function Fact({ name, value, strong = false, isAlarming = false }: FactProps) {
  return (
    <div data-strong={strong} data-alarming={isAlarming}>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  );
}
