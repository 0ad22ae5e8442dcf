/** The Services page: health and dependencies, the agents' fallback while the config server is down, and the settings. */
import type { ReactNode } from "react";
import type { ConfigReading, ServiceRow } from "../../../platform/cluster/index.ts";
import { checkUpdate } from "../../../platform/foundation/config/index.ts";
import type { LensProps } from "../../../web/lens.ts";
import { Form, type FormProps } from "../../../web/parts/form.tsx";
import type { Field } from "../../../web/parts/form-fields.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import type { ServicesData } from "../view/assigns.ts";
import { healthStat, NoPlatform, Status } from "./page-elements.tsx";
import { SupervisionCards } from "./supervision-cards.tsx";

/** The instances of one service on all nodes. */
interface Service {
  readonly name: string;
  readonly instances: readonly ServiceRow[];
}

const TONES = { healthy: undefined, degraded: "warning", unhealthy: "bad" } as const;

function healthyCount(rows: readonly ServiceRow[]): number {
  return rows.filter(({ status }) => status === "healthy").length;
}

const SERVICE_COLUMNS: readonly Column<Service>[] = [
  { title: "Service", value: ({ name }) => name, widthPx: 176 },
  {
    title: "Healthy on",
    value: ({ instances }) => healthyCount(instances),
    render: ({ instances }) => (
      <Status tone={healthyCount(instances) < instances.length ? "warning" : undefined}>
        {`${healthyCount(instances)} of ${instances.length}`}
      </Status>
    ),
    widthPx: 104,
  },
  { title: "Depends on", value: ({ instances }) => instances[0]?.dependsOn.join(", ") || null },
];

const INSTANCE_COLUMNS: readonly Column<ServiceRow>[] = [
  { title: "Node", value: ({ node }) => node, widthPx: 68 },
  {
    title: "Status",
    value: ({ status }) => status,
    render: ({ status, reason }) => (
      <Status tone={TONES[status]}>{reason ? `${status}: ${reason}` : status}</Status>
    ),
  },
  { title: "Pid", value: ({ pid }) => pid, widthPx: 92 },
  { title: "Restarts", value: ({ restarts }) => restarts, numeric: true, widthPx: 92 },
];

export function Lens(props: LensProps<"services">): ReactNode {
  const { assigns, act, selection, select, params, setParams } = props;
  if (assigns.data === null) return <NoPlatform />;
  const { services: rows, config, census, proposals } = assigns.data;
  const services = [...new Set(rows.map(({ name }) => name))].map((name) => {
    return { name, instances: rows.filter((row) => row.name === name) };
  });
  const chosen = String(params["service"] ?? "config_server");
  const instances = rows.filter(({ name }) => name === chosen);
  return (
    <Page label="Services">
      <StatCards label="Health and fallback" stats={statsOf(assigns.data)} />
      <Grid columnMinPx={440}>
        <Card title="All services" hint="in start order">
          <Table
            label="Services"
            columns={SERVICE_COLUMNS}
            rows={services}
            rowId={({ name }) => name}
            selected={chosen}
            onSelect={({ name }) => setParams({ ...params, service: name })}
            visibleRowsMax={services.length}
            empty="No health monitor is running."
          />
        </Card>
        <Card title={`Instances of ${chosen}`} hint="select one to kill or suspend it">
          <Table
            label="Instances"
            columns={INSTANCE_COLUMNS}
            rows={instances}
            rowId={({ node }) => node}
            selected={instances.find(({ pid }) => pid !== null && pid === selection)?.node ?? null}
            onSelect={({ pid, node }) => select(pid ?? node)}
            visibleRowsMax={14}
            empty="No health monitor is running."
          />
        </Card>
      </Grid>
      <SupervisionCards census={census} proposals={proposals} selection={selection} select={select} />
      <Card title="Configuration" hint="the config server validates a change and spreads it to all nodes">
        <Settings settings={config.settings} act={act} />
      </Card>
    </Page>
  );
}

function statsOf({ health, config, fallback }: ServicesData): readonly Stat[] {
  const { live, cache, expired, waiting } = fallback;
  return [
    { ...healthStat(health), detail: `${health.healthy} of ${health.total} instances healthy` },
    {
      label: "Agents with current config",
      value: `${live}\u00a0/\u00a0${live + cache + expired}`,
      detail: `${cache} on their cache, ${expired} on defaults`,
      hint: "Without a config server an agent uses its cache until the TTL ends, and then its defaults",
      tone: cache + expired > 0 ? "warning" : undefined,
    },
    { label: "Cache hits", value: String(config.cacheHits), detail: "reads without a config server" },
    {
      label: "Writes waiting",
      value: String(waiting),
      detail: `${config.queued} queued, ${config.drained} drained so far`,
      tone: waiting > 0 ? "warning" : undefined,
    },
  ];
}

function fieldOf(setting: ConfigReading["settings"][number]): Field {
  const { path, title, isReadOnly, staleOn } = setting;
  const hint = staleOn.length === 0 ? path : `${path} (not yet on ${staleOn.join(", ")})`;
  const common = { name: path, label: title, hint, disabled: isReadOnly };
  if (setting.type === "boolean") return { ...common, type: "boolean" };
  if (setting.type === "choice") return { ...common, type: "choice", choices: setting.choices };
  return { ...common, type: setting.type, min: setting.min, max: setting.max };
}

function Settings(props: Pick<ConfigReading, "settings"> & Pick<LensProps<"services">, "act">): ReactNode {
  const { settings, act } = props;
  if (settings.length === 0) return <p className="platform-quiet">No config server is running.</p>;
  const values = Object.fromEntries(settings.map(({ path, value }) => [path, value]));
  const submit: FormProps["onSubmit"] = (wanted, changed) => {
    const changes = Object.entries(changed);
    const problemWith = (current: typeof values, [path, value]: (typeof changes)[number]) =>
      checkUpdate(settings, current, path, value);
    const problem = changes.map((change) => problemWith(wanted, change)).find((one) => one !== undefined);
    if (problem !== undefined) return problem.message;
    // The server takes one change at a time, so one that needs another to be valid goes after it.
    changes.sort((a, b) => Number(Boolean(problemWith(values, a))) - Number(Boolean(problemWith(values, b))));
    for (const [path, value] of changes) act({ kind: "set_config", target: "network", path, value });
    return undefined;
  };
  return (
    <div className="platform-settings">
      <Form
        label="Configuration"
        fields={settings.map(fieldOf)}
        values={values}
        submitLabel="Apply changes"
        onSubmit={submit}
      />
    </div>
  );
}
