/** The agents of a market: what each has got and paid in the newest round, what it has gained so far, and whether it lies. */

import type { Action } from "../../../../host/protocol.ts";
import { PlainTable } from "../../../../web/parts/plain-table.tsx";
import { formatCount } from "../../../../web/widgets/format.ts";
import type { MarketAgentRow } from "../view/market-assigns.ts";
import { shadesWith, shadeText } from "./market-messages.ts";

export interface AgentTableProps {
  readonly agents: readonly MarketAgentRow[];
  readonly selection: string | null;
  readonly select: (target: string | null) => void;
  readonly act: (action: Action) => void;
}

export function AgentTable({ agents, selection, select, act }: AgentTableProps) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="card ruled market-agents" aria-label="Agents" tabIndex={0}>
      <PlainTable
        rows={agents}
        rowId={({ name }) => name}
        rowData={({ pid }) => ({ "data-selected": pid !== null && pid === selection })}
        columns={[
          {
            title: "Agent",
            cell: (agent) => <AgentButton agent={agent} selection={selection} select={select} />,
          },
          { title: "Bid strategy", cell: (agent) => <Honesty agent={agent} act={act} /> },
          { title: "Demand", className: "market-aside", cell: ({ wanted }) => formatCount(wanted) },
          { title: "Won", cellClassName: "market-got", cell: ({ units }) => formatCount(units) },
          { title: "Paid", cell: ({ payment }) => formatCount(payment) },
          { title: "Surplus", cell: ({ surplus }) => formatCount(surplus) },
          { title: "Balance", className: "market-aside", cell: ({ balance }) => formatCount(balance) },
        ]}
      />
    </section>
  );
}

interface AgentButtonProps extends Pick<AgentTableProps, "selection" | "select"> {
  readonly agent: { readonly name: string; readonly pid: string | null };
}

/** An agent's name as a button that selects it while it is up. */
export function AgentButton({ agent: { name, pid }, selection, select }: AgentButtonProps) {
  return (
    <>
      <button
        type="button"
        className="link-button link-quiet"
        aria-pressed={pid !== null && pid === selection}
        disabled={pid === null}
        onClick={() => select(pid)}
      >
        {name}
      </button>
      {pid === null ? " is down" : null}
    </>
  );
}

interface HonestyProps extends Pick<AgentTableProps, "act"> {
  readonly agent: MarketAgentRow;
}

function Honesty({ agent: { name, pid, target, shadePercent }, act }: HonestyProps) {
  return (
    <select
      aria-label={`Bid strategy of ${name}`}
      value={shadePercent}
      disabled={pid === null}
      data-lies={shadePercent > 0}
      onChange={(event) => act({ kind: "shade_bids", target, percent: Number(event.currentTarget.value) })}
    >
      {shadesWith(shadePercent).map((percent) => (
        <option key={percent} value={percent}>
          {shadeText(percent)}
        </option>
      ))}
    </select>
  );
}
