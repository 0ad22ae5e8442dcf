/** Every service on every node, as one cell each. The grid is one tab stop, and the arrow keys move in it. */
import { type KeyboardEvent, type ReactNode, useState } from "react";
import { nodeName } from "../../../engine/base/index.ts";
import type { ServiceRow } from "../../../platform/cluster/index.ts";
import type { ServicesData } from "../view/assigns.ts";
import { plainWords, serviceName } from "./health-outcome.ts";

interface ServiceGridProps {
  readonly data: ServicesData;
  readonly chosen: ServiceRow | undefined;
  readonly onChoose: (instance: ServiceRow) => void;
}

const SIGNS = { healthy: "✓", starting: "·", degraded: "!", unhealthy: "✕", hangs: "hangs" } as const;

export function ServiceGrid({ data, chosen, onChoose }: ServiceGridProps): ReactNode {
  const { services, nodes, hung, health } = data;
  const [focused, setFocused] = useState(0);
  const names = [...new Set(services.map(({ name }) => name))];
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
      <td key={node}>
        <button
          type="button"
          aria-label={label}
          aria-current={instance === chosen}
          title={label}
          data-state={state}
          tabIndex={index === Math.min(focused, services.length - 1) ? 0 : -1}
          onKeyDown={onKeyDown}
          onFocus={() => setFocused(index)}
          onClick={() => onChoose(instance)}
        >
          {state === "healthy" && restarts > 0 ? `↻ ${restarts}` : SIGNS[state]}
        </button>
      </td>
    );
  };
  return (
    <table className="service-grid" aria-label="Services by node">
      <thead>
        <tr>
          <th scope="col">Service</th>
          {[...nodes.entries()].map(([index, state]) => (
            <th key={nodeName(index)} scope="col" data-state={state}>
              {nodeName(index)} {state === "up" ? null : <small>{plainWords(state)}</small>}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {names.map((name, row) => (
          <tr key={name}>
            <th scope="row">{serviceName(name)}</th>
            {services
              .filter((instance) => instance.name === name)
              .map((instance, column) => cell(instance, row * nodes.length + column))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
