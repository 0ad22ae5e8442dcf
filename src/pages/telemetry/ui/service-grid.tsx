/** Services by node, as one cell each. The grid is one tab stop, and the arrow keys move in it. */

import { type KeyboardEvent, type ReactNode, useState } from "react";
import { nodeName } from "../../../engine/base/index.ts";
import type { ServiceRow } from "../../../platform/cluster/index.ts";
import { type PlainColumn, PlainTable } from "../../../web/parts/plain-table.tsx";
import type { ServicesData } from "../view/assigns.ts";
import { plainWords, serviceName } from "./health-outcome.ts";

interface ServiceGridProps {
  readonly data: ServicesData;
  readonly label: string;
  readonly names: readonly string[];
  readonly chosen: ServiceRow | undefined;
  readonly onChoose: (instance: ServiceRow) => void;
}

const SIGNS = { healthy: "✓", starting: "·", degraded: "!", unhealthy: "✕", hangs: "hangs" } as const;

export function ServiceGrid({ data, label: title, names, chosen, onChoose }: ServiceGridProps): ReactNode {
  const { services, nodes, hung, health } = data;
  const [focused, setFocused] = useState(0);
  const stateOf = ({ pid, status }: ServiceRow): keyof typeof SIGNS => {
    if (hung.some((one) => one.pid === pid)) return "hangs";
    return health.word === "Starting" && status !== "healthy" ? "starting" : status;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -nodes.length, ArrowDown: nodes.length }[event.key];
    if (step === undefined) return;
    // The shell would step through time.
    event.preventDefault();
    event.stopPropagation();
    event.currentTarget.closest("table")?.querySelectorAll("button")[focused + step]?.focus();
  };
  const cell = (instance: ServiceRow, index: number): ReactNode => {
    const { name, node, reason, restarts } = instance;
    const state = stateOf(instance);
    const why = state === "starting" || !reason ? "" : `, ${plainWords(reason)}`;
    const label = `${serviceName(name)} on ${node}: ${state}${why}${restarts > 0 ? `; restarts: ${restarts}` : ""}`;
    return (
      <button
        type="button"
        className="bare-button"
        aria-label={label}
        aria-current={instance === chosen}
        title={label}
        data-state={state}
        tabIndex={index === Math.min(focused, names.length * nodes.length - 1) ? 0 : -1}
        onKeyDown={onKeyDown}
        onFocus={() => setFocused(index)}
        onClick={() => onChoose(instance)}
      >
        {state === "healthy" && restarts > 0 ? `↻ ${restarts}` : SIGNS[state]}
      </button>
    );
  };
  const nodeColumns = nodes.map(
    (state, column): PlainColumn<string> => ({
      title: (
        <span data-state={state}>
          {nodeName(column)} {state === "up" ? null : <small>{plainWords(state)}</small>}
        </span>
      ),
      cell(name, row) {
        const instance = services.filter((one) => one.name === name)[column];
        return instance && cell(instance, row * nodes.length + column);
      },
    }),
  );
  return (
    <PlainTable
      className="service-grid"
      label={title}
      columns={[{ title: "Service", cell: serviceName }, ...nodeColumns]}
      rows={names}
      rowId={String}
    />
  );
}
