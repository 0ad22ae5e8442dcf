/** For each name, its holders from left to right. A gap may last microseconds, so widths show order and not duration. */

import { Fragment, type ReactNode } from "react";
import type { NameLane, NamePeriod } from "../../../host/assigns/registry.ts";
import { formatCount } from "../../../web/widgets/format.ts";
import "./name-lanes.css";

export const NOT_FOUND = "not found";

/** What a lookup returns in a period. */
export function answerText({ pids, holderCount }: NamePeriod): string {
  const more = holderCount > pids.length ? ` and ${formatCount(holderCount - pids.length)} more` : "";
  return holderCount === 0 ? NOT_FOUND : pids.join(" ") + more;
}

interface NameLanesProps {
  readonly lanes: readonly NameLane[];
  /** The id of the lane that stands out. */
  readonly chosen?: string | undefined;
  /** With it, each lane is a button, below a heading for its registry. */
  readonly onChoose?: (id: string) => void;
}

interface LaneProps extends Pick<NameLane, "label" | "periods"> {
  /** Only the present holder is written out. */
  readonly isBrief?: boolean;
}

function Lane({ label, periods, isBrief }: LaneProps): ReactNode {
  return (
    <>
      <span className="name-lane-label" translate="no">
        {label}
      </span>{" "}
      <span className="name-lane-periods">
        {periods.map((period) => (
          <span key={period.event} className="name-period" data-state={period.state}>
            {isBrief && period.toUs !== null ? "" : `${answerText(period)} `}
          </span>
        ))}
      </span>
    </>
  );
}

export function NameLanes({ lanes, chosen, onChoose }: NameLanesProps): ReactNode {
  return (
    <div className="name-lanes">
      {lanes.map(({ id, label, group, periods }, index) =>
        onChoose === undefined ? (
          <div key={id} className="name-lane" data-chosen={id === chosen}>
            <Lane {...{ label, periods }} />
          </div>
        ) : (
          <Fragment key={id}>
            {group !== lanes[index - 1]?.group && (
              <p className="name-group">
                <span>{group}</span> {index === 0 && <span>holders over time →</span>}
              </p>
            )}
            <button
              type="button"
              className="name-lane"
              aria-pressed={id === chosen}
              onClick={() => onChoose(id)}
            >
              <Lane {...{ label, periods }} isBrief={id !== chosen} />
            </button>
          </Fragment>
        ),
      )}
    </div>
  );
}
