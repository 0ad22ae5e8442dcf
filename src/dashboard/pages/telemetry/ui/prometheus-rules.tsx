/** The Prometheus part of the Alerts page: import or edit a rules file, and see what it fires on this run. */

import { type ReactNode, useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { formatExactSeconds } from "#analysis/figures/numbers.ts";
import { DEFAULT_VERSION, PROMETHEUS_VERSIONS, type PrometheusVersion } from "#analysis/promql/version.ts";
import { decodeText } from "#beam/base/index.ts";
import { PROMETHEUS_RULES, RULES_FILE_NAME } from "#mabeam/platform/index.ts";
import type { PageProps } from "../../../page.ts";
import { Card, Section } from "../../../parts/page.tsx";
import { saveFile } from "../../../parts/save-file.ts";
import { type Column, Table } from "../../../parts/table.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { usePush } from "../../../parts/widgets/use-push.ts";
import { counted } from "../../../parts/widgets/words.ts";
import { createSharedStore } from "../../../state/storage/shared-store.ts";
import { isObject } from "../../../state/storage/stored-record.ts";
import { Status, timeColumn } from "../../shared/ui/page-elements.tsx";
import type { AlertRow, MetricRow, PendingRow, PrometheusData, RuleRow } from "../view/prometheus-assigns.ts";
import "./prometheus-rules.css";

const APPLIED_HINT = "evaluated on this run's metrics for every virtual second so far";
const CHANGED_HINT = "changed; press Evaluate to apply it";

/** The limit of a rules file. Importing it would bring the YAML parser to the page. */
const FILE_BYTES_MAX = 200_000;

const EXAMPLE = `${PROMETHEUS_RULES}      - alert: NodeDown
        expr: mabeam_node_up == 0
        for: 2s
      - alert: LowAccuracy
        expr: avg(mabeam_agents_accuracy_ratio) < 0.8
        for: 3s
      - alert: SlowTraining
        expr: sum(rate(mabeam_agents_tasks_total[10s])) < 5
        for: 5s
`;

const apply = (text: string): void => rulesStore.setState({ draft: text, applied: text });

const RULE_COLUMNS: readonly Column<RuleRow>[] = [
  { title: "Rule", value: ({ name }) => name, widthPx: 170 },
  {
    title: "State",
    value: ({ state }) => state,
    render: ({ state, count }) => {
      const text = count > 0 ? `${count} ${state}` : state;
      if (state === "pending") return <Status tone="warning">{text}</Status>;
      return ["firing", "refused", "failed"].includes(state) ? <Status tone="bad">{text}</Status> : text;
    },
    widthPx: 110,
  },
  { title: "Expression", value: ({ expr }) => expr },
  { title: "Note", value: ({ note }) => note },
];

/**
 * The local storage key `mabeam.rules` has the rules of the Alerts page as a JSON object: the text in the editor as `draft`,
 * the text that is evaluated as `applied`, and the `version` of Prometheus.
 *
 * @format Stored alert rules
 */
interface Rules {
  readonly draft: string;
  readonly applied: string;
  readonly version: PrometheusVersion;
}

function salvageRules(json: unknown): Rules | undefined {
  if (!isObject(json)) return undefined;
  const { draft, applied, version } = json;
  return {
    draft: typeof draft === "string" ? draft : "",
    applied: typeof applied === "string" ? applied : "",
    version: PROMETHEUS_VERSIONS.find((one) => one === version) ?? DEFAULT_VERSION,
  };
}

/** The user's Prometheus rules, which outlive the page, the run and a reload. */
const rulesStore = createSharedStore<Rules>("mabeam.rules", {
  initial: { draft: "", applied: "", version: DEFAULT_VERSION },
  salvage: salvageRules,
  perTab: [],
  merge: () => ({}),
});

const ALERT_COLUMNS: readonly Column<AlertRow>[] = [
  { title: "Alert", value: ({ alert }) => alert, widthPx: 170 },
  timeColumn("Fired", ({ firedAtS }) => firedAtS * 1e6),
  {
    title: "Resolved",
    value: ({ resolvedAtS }) => resolvedAtS,
    render: ({ resolvedAtS }) =>
      resolvedAtS === null ? <Status tone="bad">firing</Status> : formatExactSeconds(resolvedAtS * 1e6),
    numeric: true,
    widthPx: 100,
  },
  { title: "Labels", value: ({ labels }) => labels },
  { title: "Summary", value: ({ summary }) => summary },
];

const PENDING_COLUMNS: readonly Column<PendingRow>[] = [
  { title: "Alert", value: ({ alert }) => alert, widthPx: 170 },
  timeColumn("Since", ({ pendingAtS }) => pendingAtS * 1e6),
  timeColumn("Fires at", ({ firesAtS }) => firesAtS * 1e6),
  { title: "Labels", value: ({ labels }) => labels },
  { title: "Summary", value: ({ summary }) => summary },
];

const METRIC_COLUMNS: readonly Column<MetricRow>[] = [
  { title: "Name", value: ({ name }) => name, widthPx: 340 },
  { title: "Type", value: ({ type }) => type, widthPx: 96 },
  { title: "Labels", value: ({ labels }) => labels, widthPx: 170 },
  { title: "Meaning", value: ({ help }) => help },
];

export function PrometheusRules(props: PageProps<"alerts">): ReactNode {
  const { draft, applied, version } = useStore(rulesStore);
  const [fileError, setFileError] = useState<string | null>(null);
  const input = useRef<HTMLInputElement>(null);
  const push = usePush(props);
  useEffect(() => push({ rules: applied, prometheus: version }), [applied, version, push]);
  const data = props.assigns.data?.prometheus ?? null;
  const open = async (file: File): Promise<void> => {
    if (file.size > FILE_BYTES_MAX) return setFileError(`${file.name} is larger than 200 kB.`);
    const text = decodeText(new Uint8Array(await file.arrayBuffer()));
    if (!text.ok) return setFileError(`${file.name}: ${text.error}.`);
    if (text.value.trim() === "") return setFileError(`${file.name} is empty.`);
    setFileError(null);
    apply(text.value);
  };
  return (
    <Section title="Prometheus rules">
      <Card title="Rules file" hint={draft === applied ? APPLIED_HINT : CHANGED_HINT}>
        <div className="platform-controls">
          <Button onPress={() => input.current?.click()}>Import a rules file…</Button>
          {draft === "" ? (
            <Button onPress={() => apply(EXAMPLE)}>Load an example</Button>
          ) : (
            <Button {...(draft !== applied && { variant: "primary" })} onPress={() => apply(draft)}>
              Evaluate
            </Button>
          )}
          <Button
            onPress={() =>
              saveFile(RULES_FILE_NAME, new Blob([PROMETHEUS_RULES], { type: "application/yaml" }))
            }
          >
            Export the platform's rules
          </Button>
          <VersionChoice version={version} />
          <span className="hint">{data?.error === null ? summaryOf(data) : ""}</span>
        </div>
        <textarea
          className="prometheus-text"
          aria-label="Prometheus rules as YAML"
          placeholder="Or paste a rules file here. The metrics are listed below."
          rows={draft === "" ? 2 : 8}
          wrap={draft === "" ? "soft" : "off"}
          spellCheck={false}
          value={draft}
          onChange={({ currentTarget }) => rulesStore.setState({ draft: currentTarget.value })}
        />
        <p className="prometheus-error" role="alert">
          {fileError ?? data?.error}
        </p>
        <input
          ref={input}
          type="file"
          accept=".yml,.yaml,.rules,.json"
          hidden
          aria-label="Rules file"
          onChange={({ currentTarget }) => {
            const file = currentTarget.files?.[0];
            if (file !== undefined) void open(file);
            currentTarget.value = "";
          }}
        />
      </Card>
      {data === null || data.error !== null ? null : <Results {...data} />}
      <Metrics metrics={props.assigns.data?.metrics ?? []} />
    </Section>
  );
}

function VersionChoice({ version }: { readonly version: PrometheusVersion }): ReactNode {
  return (
    <select
      aria-label="Prometheus version"
      title="Prometheus 3 leaves out the sample at the start of a range"
      value={version}
      onChange={({ target }) => rulesStore.setState({ version: Number(target.value) as PrometheusVersion })}
    >
      {PROMETHEUS_VERSIONS.map((one) => (
        <option key={one} value={one}>
          Prometheus {one}
        </option>
      ))}
    </select>
  );
}

function Metrics({ metrics }: { readonly metrics: readonly MetricRow[] }): ReactNode {
  return (
    <Card title="Metrics" hint="a histogram has the series _bucket, _sum and _count">
      <Table label="Metrics" columns={METRIC_COLUMNS} rows={metrics} rowId={({ name }) => name} empty="" />
    </Card>
  );
}

function summaryOf({ rules, alerts, pending }: PrometheusData): string {
  const refused = rules.filter(({ state }) => state === "refused").length;
  const waiting = pending.length > 0 ? `; ${pending.length} pending` : "";
  return `Below: ${counted(rules.length, "rule")}${refused > 0 ? ` (${refused} refused)` : ""} and ${counted(alerts.length, "fired alert")}${waiting}.`;
}

function Results({ version, rules, alerts, pending }: PrometheusData): ReactNode {
  return (
    <>
      <Card title="Imported rules" hint={`${counted(rules.length, "rule")}, following Prometheus ${version}`}>
        <Table
          label="Imported rules"
          columns={RULE_COLUMNS}
          rows={rules}
          rowId={(rule) => String(rules.indexOf(rule))}
          empty=""
        />
      </Card>
      <Card title="Alerts of the imported rules" hint="newest first">
        <Table
          label="Alerts of the imported rules"
          columns={ALERT_COLUMNS}
          rows={alerts}
          rowId={(alert) => String(alerts.length - alerts.indexOf(alert))}
          empty="None has fired."
        />
      </Card>
      <Card title="Pending alerts" hint="the expression holds, but not yet as long as “for” asks">
        <Table
          label="Pending alerts"
          columns={PENDING_COLUMNS}
          rows={pending}
          rowId={(alert) => String(pending.indexOf(alert))}
          empty="None is pending."
        />
      </Card>
    </>
  );
}
