/** The agents on an exchange: how each finds its prices, what it has, and what trading has brought it. */
import type { PageProps } from "../../../../web/page.ts";
import { PlainTable } from "../../../../web/parts/plain-table.tsx";
import { formatCount } from "../../../../web/widgets/format.ts";
import type { ExchangeAssigns } from "../view/market-assigns.ts";
import { AgentButton } from "./agent-table.tsx";
import { strategyText } from "./market-messages.ts";

interface Props extends Pick<PageProps<"market">, "selection" | "select" | "act"> {
  readonly exchange: ExchangeAssigns;
}

export function TraderTable({ exchange, selection, select, act }: Props) {
  const traders = exchange.order.flatMap((name) => exchange.traders[name] ?? []);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="card ruled market-agents" aria-label="Agents" tabIndex={0}>
      <PlainTable
        rows={traders}
        rowId={({ name }) => name}
        rowData={({ pid }) => ({ "data-selected": pid !== null && pid === selection })}
        columns={[
          {
            title: "Agent",
            cell: (agent) => <AgentButton agent={agent} selection={selection} select={select} />,
          },
          {
            title: "Strategy",
            cell: ({ name, pid, target, strategy }) => (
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
            ),
          },
          { title: "Hours", cellClassName: "market-got", cell: ({ units }) => formatCount(units) },
          { title: "Credits", className: "market-aside", cell: ({ credits }) => formatCount(credits) },
          { title: "Surplus", cell: ({ gained }) => formatCount(gained) },
        ]}
      />
    </section>
  );
}
