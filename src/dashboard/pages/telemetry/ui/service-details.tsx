/** The sections below the Services tab's grid: the settings with the agents' fallback, dependencies, and coordination. */
import { type ReactNode, useState } from "react";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import { checkUpdate } from "#foundation/config/index.ts";
import type { ProposalHealth } from "#mabeam/coordination/index.ts";
import type { Census, ConfigReading, ServiceRow } from "#mabeam/platform/index.ts";
import type { PageProps } from "../../../page.ts";
import { Form, type FormProps } from "../../../parts/form.tsx";
import type { Field } from "../../../parts/form-fields.ts";
import { Card, Grid } from "../../../parts/page.tsx";
import { Details } from "../../../parts/picture/topic.tsx";
import { type Stat, StatCards } from "../../../parts/stat-cards.tsx";
import { type Column, Table } from "../../../parts/table.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { Status } from "../../shared/ui/page-elements.tsx";
import type { ServicesData } from "../view/assigns.ts";
import { plainWords, serviceName } from "./health-outcome.ts";

const DEPENDENCY_COLUMNS: readonly Column<ServiceRow>[] = [
  { title: "Service", value: ({ name }) => serviceName(name), widthPx: 176 },
  { title: "Depends on", value: ({ dependsOn }) => plainWords(dependsOn.join(", ")) || null },
];

interface ServiceDetailsProps extends Pick<PageProps<"services">, "act" | "selection" | "select"> {
  readonly data: ServicesData;
}

export function ServiceDetails({ data, act, selection, select }: ServiceDetailsProps): ReactNode {
  const { services, config, census, proposals, otherServers } = data;
  const onFirstNode = services.filter(({ node }) => node === services[0]?.node);
  return (
    <>
      <Details title="Configuration and fallback: change or reset settings">
        <StatCards label="Fallback" stats={statsOf(data)} />
        <ConfigurationCard settings={config.settings} act={act} />
      </Details>
      <Details title="Dependencies">
        <Card title="Start order">
          <Table
            label="Dependencies"
            columns={DEPENDENCY_COLUMNS}
            rows={onFirstNode}
            rowId={({ name }) => name}
            visibleRowsMax={onFirstNode.length}
            empty="No health monitor is running."
          />
          {otherServers.length === 0 ? null : (
            <p className="hint">
              Also checked, and shown in the grid while they do not answer:{" "}
              {plainWords(otherServers.join(", "))}.
            </p>
          )}
        </Card>
      </Details>
      <Details title="Proposals at risk and unsupervised processes">
        <SupervisionCards {...{ census, proposals, selection, select }} />
      </Details>
    </>
  );
}

type SettingsProps = Pick<ConfigReading, "settings"> & Pick<PageProps<"services">, "act">;

function ConfigurationCard({ settings, act }: SettingsProps): ReactNode {
  const [isResetLast, setIsResetLast] = useState(false);
  const request: typeof act = (action) => {
    setIsResetLast(action.kind === "reset_config");
    act(action);
  };
  return (
    <Card
      title="Configuration"
      hint="the config server validates a change and spreads it to all nodes"
      action={<Button onPress={() => request({ kind: "reset_config", target: "network" })}>Reset all</Button>}
    >
      <div aria-live="polite">{isResetLast ? <strong>{resetText(settings)}</strong> : null}</div>
      <Settings settings={settings} act={request} />
    </Card>
  );
}

/** Read from the servers' settings, because a reset can wait in a queue or be refused. */
function resetText(settings: ConfigReading["settings"]): string {
  if (settings.length === 0) return "The reset waits for a config server.";
  const others = settings.filter(
    ({ value, initial, staleOn, isReadOnly }) => !isReadOnly && (value !== initial || staleOn.length > 0),
  );
  return others.length === 0
    ? "Reset: every setting has its initial value."
    : `Reset requested. Changed again by the agents, or not yet reset on every node: ${others.map(({ path }) => path).join(", ")}.`;
}

function statsOf({ config, fallback }: ServicesData): readonly Stat[] {
  const { live, cache, expired, waiting, behind } = fallback;
  return [
    {
      label: "Agents with current config",
      value: `${live - behind}\u00a0/\u00a0${live + cache + expired}`,
      detail: `${behind > 0 ? `${behind} not told yet, ` : ""}${cache} on their cache, ${expired} on defaults`,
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

function Settings({ settings, act }: SettingsProps): ReactNode {
  if (settings.length === 0) return <p className="hint">No config server is running.</p>;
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

// Two cards of the Services page: the health of proposals and their participants, and the unsupervised processes.

type Orphan = Census["orphans"][number];
type Suspicion = ProposalHealth["suspicions"][number];

const TONES = { healthy: undefined, ended: undefined, "at risk": "warning", stalled: "bad" } as const;

function describe({ agent, owes, delayUs, hasAnswered }: Suspicion): string {
  const what = owes === "vote" ? "vote" : "ack";
  return hasAnswered
    ? `${agent}: ${what} came late`
    : `${agent}: no ${what} after ${formatSeconds(delayUs / 1e6)}`;
}

const PROPOSAL_COLUMNS: readonly Column<ProposalHealth>[] = [
  { title: "No.", value: ({ number }) => number, numeric: true, widthPx: 60 },
  {
    title: "Health",
    value: ({ status }) => status,
    render: ({ status, state }) => (
      <Status tone={TONES[status]}>{status === "ended" ? state.replace("_", " ") : status}</Status>
    ),
    widthPx: 104,
  },
  {
    title: "Participants",
    value: ({ participants, suspicions }) =>
      suspicions.map(describe).join("; ") || `${participants}, none suspected`,
  },
];

const ORPHAN_COLUMNS: readonly Column<Orphan>[] = [
  { title: "Process", value: ({ label }) => label },
  { title: "Pid", value: ({ pid }) => pid, widthPx: 104 },
];

interface Props {
  readonly census: Census;
  readonly proposals: readonly ProposalHealth[];
  readonly selection: string | null;
  readonly select: (pid: string) => void;
}

function SupervisionCards({
  census: { processes, orphans },
  proposals,
  selection,
  select,
}: Props): ReactNode {
  const suspicions = proposals.flatMap((proposal) => proposal.suspicions);
  const late = suspicions.filter(({ hasAnswered }) => hasAnswered).length;
  const coverage = Math.floor((100 * (processes - orphans.length)) / Math.max(1, processes));
  return (
    <Grid columnMinPx={440}>
      <Card
        title="Coordination health"
        hint={`${suspicions.length} suspected, of whom ${late} answered after all`}
      >
        <Table
          label="Health of proposals"
          columns={PROPOSAL_COLUMNS}
          rows={proposals}
          rowId={({ id }) => id}
          visibleRowsMax={6}
          empty="No proposal has been monitored. Monitoring starts at stage 4."
        />
      </Card>
      <Card title="Unsupervised processes" hint={`supervision covers ${coverage}% of ${processes} processes`}>
        <Table
          label="Unsupervised processes"
          columns={ORPHAN_COLUMNS}
          rows={orphans}
          rowId={({ pid }) => pid}
          selected={selection}
          onSelect={({ pid }) => select(pid)}
          visibleRowsMax={6}
          empty="Every process is supervised."
        />
      </Card>
    </Grid>
  );
}
