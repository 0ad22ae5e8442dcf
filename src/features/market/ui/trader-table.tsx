/** The agents on an exchange: how each finds its prices, what it has, and what trading has brought it. */
import { formatCount } from "../../../web/widgets/format.ts";
import { AgentButton } from "./agent-table.tsx";
import type { ExchangeProps } from "./exchange-panels.tsx";
import { strategyText } from "./market-messages.ts";

export function TraderTable({ exchange, selection, select, act }: ExchangeProps) {
  const traders = exchange.order.flatMap((name) => exchange.traders[name] ?? []);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="market-agents" aria-label="Agents" tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col">Agent</th>
            <th scope="col">Strategy</th>
            <th scope="col">Hours</th>
            <th scope="col" className="market-aside">
              Credits
            </th>
            <th scope="col">Surplus</th>
          </tr>
        </thead>
        <tbody>
          {traders.map(({ name, pid, target, strategy, units, credits, gained }) => (
            <tr key={name} data-selected={pid !== null && pid === selection}>
              <th scope="row">
                <AgentButton agent={{ name, pid }} selection={selection} select={select} />
              </th>
              <td>
                <select
                  aria-label={`Strategy of ${name}`}
                  value={strategy ?? ""}
                  disabled={pid === null}
                  onChange={(event) =>
                    act({ kind: "set_strategy", target, strategy: event.currentTarget.value })
                  }
                >
                  {exchange.strategies.map((one) => (
                    <option key={one} value={one}>
                      {strategyText(one)}
                    </option>
                  ))}
                </select>
              </td>
              <td className="market-got">{formatCount(units)}</td>
              <td className="market-aside">{formatCount(credits)}</td>
              <td>{formatCount(gained)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
