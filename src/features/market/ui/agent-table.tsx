/** The agents of a market: what each has got and paid in the newest round, what it has gained so far, and whether it lies. */
import type { Action } from "../../../host/protocol.ts";
import { formatCount } from "../../../web/widgets/format.ts";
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
    <section className="market-agents" aria-label="Agents" tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col">Agent</th>
            <th scope="col">Bid strategy</th>
            <th scope="col" className="market-aside">
              Demand
            </th>
            <th scope="col">Won</th>
            <th scope="col">Paid</th>
            <th scope="col">Surplus</th>
            <th scope="col" className="market-aside">
              Balance
            </th>
          </tr>
        </thead>
        <tbody>
          {agents.map((agent, index) => (
            <tr key={agent.name} data-selected={agent.pid !== null && agent.pid === selection}>
              <th scope="row">
                <span className="market-key" style={{ background: `var(--series-${index + 1})` }} />
                <AgentButton agent={agent} selection={selection} select={select} />
              </th>
              <td>
                <Honesty agent={agent} act={act} />
              </td>
              <td className="market-aside">{formatCount(agent.wanted)}</td>
              <td className="market-got">{formatCount(agent.units)}</td>
              <td>{formatCount(agent.payment)}</td>
              <td>{formatCount(agent.surplus)}</td>
              <td className="market-aside">{formatCount(agent.balance)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

interface AgentButtonProps extends Pick<AgentTableProps, "selection" | "select"> {
  readonly agent: { readonly name: string; readonly pid: string | null };
}

/** An agent by its name: a press opens it, as long as it is up. */
export function AgentButton({ agent: { name, pid }, selection, select }: AgentButtonProps) {
  return (
    <>
      <button
        type="button"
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
