/** The Services tab: every service on every node, beside the alerts that are firing. */

import { type KeyboardEvent, type ReactNode, useState } from "react";
import { formatExactSeconds } from "#analysis/figures/numbers.ts";
import { nodeName } from "#beam/base/index.ts";
import type { ServiceRow } from "#mabeam/platform/index.ts";
import type { PageProps } from "../../../page.ts";
import { Page } from "../../../parts/page.tsx";
import { type TopicAction, TopicBar } from "../../../parts/picture/topic.tsx";
import { type PlainColumn, PlainTable } from "../../../parts/plain-table.tsx";
import { NoPlatform } from "../../shared/ui/page-elements.tsx";
import type { ServicesData } from "../view/assigns.ts";
import { healthOutcome, observersOf, plainWords, serviceName, subjectOf } from "./health-outcome.ts";
import { ServiceDetails } from "./service-details.tsx";
import "./services-page.css";

export function PageComponent({ assigns, act, selection, select }: PageProps<"services">): ReactNode {
  const { data } = assigns;
  if (data === null) return <NoPlatform />;
  const chosen = data.services.find(({ pid }) => pid !== null && pid === selection);
  const grid = { data, chosen, onChoose: ({ pid, node }: ServiceRow) => select(pid ?? node) };
  return (
    <Page label="Services">
      <div className="card health-top">
        <TopicBar outcome={healthOutcome(data)} action={actionOf(data, chosen, act)} incident={null} />
        <div className="health-columns">
          <ServiceGrid
            {...grid}
            label="Services by node"
            names={[...new Set(data.services.map(({ name }) => name))]}
          />
          <div className="health-side">
            <Alerts alerts={data.alerts} nodes={data.nodes} />
          </div>
        </div>
      </div>
      <ServiceDetails {...{ data, act, selection, select }} />
    </Page>
  );
}

/** Hangs the selected instance, or else a config server, on which the agents visibly depend. */
function actionOf(
  { services, hung, nodes }: ServicesData,
  chosen: ServiceRow | undefined,
  act: PageProps<"services">["act"],
): TopicAction {
  const reachable = services.filter(
    ({ pid, node }) => pid !== null && nodes[Number(node.slice(1)) - 1] === "up",
  );
  const hangOf = (instance: ServiceRow | undefined) => hung.find(({ pid }) => pid === instance?.pid);
  const instance = chosen ?? reachable.find(hangOf) ?? reachable.find(({ name }) => name === "config_server");
  if (!instance?.pid) return { label: "Hang a service", onPress: undefined };
  const [target, what, hang] = [
    instance.pid,
    `${plainWords(instance.name)} on ${instance.node}`,
    hangOf(instance),
  ];
  if (hang === undefined)
    return { label: `Hang ${what}`, onPress: () => act({ kind: "suspend_process", target }) };
  return hang.canResume
    ? { label: `Resume ${what}`, onPress: () => act({ kind: "resume_process", target }) }
    : { label: `Kill ${what}`, onPress: () => act({ kind: "kill_process", target, reason: "kill" }) };
}

const ALERTS_SHOWN = 3;

/** Firing alerts come first, and among them one of each rule, so that one rule's many subjects hide no other. */
function alertsToShow(alerts: ServicesData["alerts"]): ServicesData["alerts"] {
  // What most nodes see is the better example: a cut-off node suspects all the others.
  const firing = alerts
    .filter(({ resolvedAtUs }) => resolvedAtUs === null)
    .sort((a, b) => b.nodes.length - a.nodes.length);
  const firsts = firing.filter((alert) => firing.find(({ rule }) => rule === alert.rule) === alert);
  return [...new Set([...firsts, ...firing, ...alerts])].slice(0, ALERTS_SHOWN);
}

function Alerts({ alerts, nodes }: Pick<ServicesData, "alerts" | "nodes">): ReactNode {
  const firing = alerts.filter(({ resolvedAtUs }) => resolvedAtUs === null).length;
  const hasData = nodes.some((state) => state === "up" || state === "cut_off");
  const quiet = hasData ? "No alert is firing" : "No data: no node evaluates the alert rules";
  return (
    <section
      className="slab health-alerts"
      aria-label="Firing alerts"
      data-firing={firing > 0}
      data-missing={!hasData}
    >
      <h3>
        {firing === 0 ? quiet : `Firing alerts: ${firing}`}
        {firing > ALERTS_SHOWN ? <small> The Alerts tab has them all.</small> : null}
      </h3>
      <ul>
        {alertsToShow(hasData ? alerts : []).map((alert) => (
          <li
            key={`${alert.rule} ${alert.subject} ${alert.firedAtUs}`}
            data-firing={alert.resolvedAtUs === null}
          >
            <b>{alert.title}:</b> {subjectOf(alert)}, {observersOf(alert, nodes)},{" "}
            {alert.resolvedAtUs === null
              ? `since ${formatExactSeconds(alert.firedAtUs)}`
              : `resolved at ${formatExactSeconds(alert.resolvedAtUs)}`}
          </li>
        ))}
      </ul>
    </section>
  );
}

interface ServiceGridProps {
  readonly data: ServicesData;
  readonly label: string;
  readonly names: readonly string[];
  readonly chosen: ServiceRow | undefined;
  readonly onChoose: (instance: ServiceRow) => void;
}

const SIGNS = { healthy: "✓", starting: "·", degraded: "!", unhealthy: "✕", hangs: "hangs" } as const;

/** Services by node, as one cell each. The grid is one tab stop, and the arrow keys move in it. */
function ServiceGrid({ data, label: title, names, chosen, onChoose }: ServiceGridProps): ReactNode {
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
