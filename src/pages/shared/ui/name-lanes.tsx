/** For each name, its holders from left to right. A gap may last microseconds, so widths show order and not duration. */

import type { ReactNode } from "react";
import type { NameLane, NamePeriod } from "../../../host/assigns/registry.ts";
import { formatCount } from "../../../web/widgets/format.ts";
import "./name-lanes.css";

export const NOT_FOUND = "not found";

/** What a lookup returns in a period. */
export function answerText({ pids, holderCount }: NamePeriod): string {
  const more = holderCount > pids.length ? ` and ${formatCount(holderCount - pids.length)} more` : "";
  return holderCount === 0 ? NOT_FOUND : pids.join(" ") + more;
}

export function NameLanes({ lanes }: { readonly lanes: readonly NameLane[] }): ReactNode {
  return (
    <div className="name-lanes">
      {lanes.map(({ id, label, periods }) => (
        <div key={id} className="name-lane">
          <span className="name-lane-label" translate="no">
            {label}
          </span>{" "}
          <span className="name-lane-periods">
            {periods.map((period) => (
              <span key={period.event} className="name-period" data-state={period.state}>
                {`${answerText(period)} `}
              </span>
            ))}
          </span>
        </div>
      ))}
    </div>
  );
}
