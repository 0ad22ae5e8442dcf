/** The names by node: a column for each node, with a tile for each name that a process on it holds, or held last. */

import type { ReactNode } from "react";
import { labelAgent } from "../../../engine/base/index.ts";
import type { NameLane, OwnershipAssigns } from "../../../host/assigns/registry.ts";
import { formatCount } from "../../../web/widgets/format.ts";
import { describeGap, findLatestGap } from "./name-cards.ts";
import "./node-row.css";

interface NodeNamesProps extends Pick<OwnershipAssigns, "nodes" | "lanes" | "nowUs"> {
  /** The id of the name that stands out. */
  readonly chosen: string | undefined;
  readonly onChoose: (id: string) => void;
}

export function NodeNames({ nodes, lanes, nowUs, chosen, onChoose }: NodeNamesProps): ReactNode {
  const byId = new Map(lanes.map((lane) => [lane.id, lane]));
  return (
    <ul className="node-names">
      {nodes.map(({ label, status, names, moreCount }) => (
        <li key={label} className="node-row" data-status={status} aria-label={label}>
          <p>
            <span className="node-disc">{label}</span>{" "}
            {status !== "up" && <span className="node-status">{status}</span>}
          </p>
          <div>
            {names.map(({ id, pid }) => {
              const lane = byId.get(id);
              return lane && <Tile key={id} isChosen={id === chosen} {...{ lane, pid, nowUs, onChoose }} />;
            })}
          </div>
          <span className="hint">{moreCount > 0 && `${formatCount(moreCount)} more`}</span>
        </li>
      ))}
    </ul>
  );
}

interface TileProps extends Pick<NodeNamesProps, "nowUs" | "onChoose"> {
  readonly lane: NameLane;
  /** Its holder on this node. */
  readonly pid: string | null;
  readonly isChosen: boolean;
}

function Tile({ lane, pid, nowUs, isChosen, onChoose }: TileProps): ReactNode {
  const { id, label, group, periods } = lane;
  const [now, gap] = [periods.at(-1), findLatestGap(periods)];
  const isShared = (now?.holderCount ?? 0) > 1;
  const number = labelAgent(label);
  return (
    <button
      type="button"
      className="tile-button name-tile"
      title={`${label} in ${group}`}
      data-state={now?.state}
      aria-pressed={isChosen}
      onClick={() => onChoose(id)}
    >
      <i aria-hidden="true" data-agent={number === label ? undefined : number} />
      <span>
        <b translate="no">{label}</b> {pid !== null && <code>{pid}</code>}{" "}
        {(isShared || gap || number === label) && (
          <span data-gap={isShared ? now?.state : gap?.state}>
            {isShared
              ? `${formatCount(now?.holderCount ?? 0)} holders`
              : gap
                ? describeGap(gap, nowUs)
                : group.replace(/ on \S+$/, "")}
          </span>
        )}
      </span>
    </button>
  );
}
