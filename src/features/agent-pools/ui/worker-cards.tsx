/** The agent directory with its query, and what a user can do to the selected agent. */

import type { ReactNode } from "react";
import { nodeName, pluralize } from "../../../engine/base/index.ts";
import type { PageProps } from "../../../web/page.ts";
import { Form } from "../../../web/parts/form.tsx";
import type { Field } from "../../../web/parts/form-fields.ts";
import { Card, Grid } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { AGENT_TYPES, CAPABILITIES } from "../model/agent-types.ts";
import { HEALTH_STATES } from "../model/directory.ts";
import { RESTART_POLICIES, type RestartPolicy } from "../model/names.ts";
import type { WorkerReading } from "../readings.ts";
import type { Pools } from "../view/pools-view.ts";

const COLUMNS: readonly Column<WorkerReading>[] = [
  { title: "Agent", value: ({ agent }) => agent },
  { title: "Pool", value: ({ type }) => type, widthPx: 92 },
  { title: "Node", value: ({ node }) => nodeName(node), widthPx: 64 },
  { title: "Status", value: ({ status }) => status, widthPx: 96 },
  // An agent on standby is stopped on purpose.
  { title: "Health", value: ({ health, status }) => (status === "standby" ? null : health), widthPx: 92 },
  { title: "Jobs", value: ({ jobs }) => jobs, numeric: true, widthPx: 60 },
  { title: "CPU %", value: ({ cpuPercent }) => cpuPercent, numeric: true, widthPx: 76 },
  { title: "Rows held", value: ({ memoryRows }) => memoryRows, numeric: true, widthPx: 96 },
  { title: "Done", value: ({ completed }) => completed, numeric: true, widthPx: 68 },
  { title: "Quota", value: ({ quota }) => quota, widthPx: 88 },
  { title: "Restart", value: ({ restartPolicy }) => restartPolicy, widthPx: 96 },
];

const ANY = "any";

const QUERY_FIELDS: readonly Field[] = [
  {
    name: "capabilities",
    label: "Capabilities",
    type: "choice",
    choices: [ANY, ...CAPABILITIES, CAPABILITIES.join(" and ")],
  },
  { name: "type", label: "Type", type: "choice", choices: [ANY, ...AGENT_TYPES] },
  { name: "health", label: "Health", type: "choice", choices: [ANY, ...HEALTH_STATES] },
];

const POLICY_FIELDS: readonly Field[] = [
  { name: "policy", label: "Restart policy", type: "choice", choices: RESTART_POLICIES },
];

type Act = Pick<PageProps<"pools">, "act">;

interface WorkerCardsProps extends Act, Pick<PageProps<"pools">, "params" | "setParams"> {
  readonly data: Pools;
  /** One more card for the row of forms. */
  readonly children: ReactNode;
}

/** Only a running agent reports its memory. */
function isRunning({ memoryRows }: WorkerReading): boolean {
  return memoryRows !== null;
}

export function WorkerCards({ data, act, params, setParams, children }: WorkerCardsProps): ReactNode {
  const { workers, agents } = data;
  const chosen =
    workers.find(({ agent }) => agent === params["agent"]) ?? workers.find(isRunning) ?? workers[0];
  // Selects the agent too, so that the card stays with it when it stops running.
  const actOnChosen: Act["act"] = (action) => {
    setParams({ ...params, agent: chosen?.agent });
    act(action);
  };
  const query = Object.fromEntries(QUERY_FIELDS.map(({ name }) => [name, String(params[name] ?? ANY)]));
  return (
    <>
      <Card
        title="Agent directory"
        hint={`${workers.length} of ${pluralize(agents, "agent")}; select one to crash it or make it leak`}
      >
        <Table
          label="Agent directory"
          columns={COLUMNS}
          rows={workers}
          rowId={({ agent }) => agent}
          selected={chosen?.agent ?? null}
          onSelect={({ agent }) => setParams({ ...params, agent })}
          empty="No agent matches the query."
        />
      </Card>
      <Grid columnMinPx={280}>
        {chosen === undefined ? null : <AgentCard key={chosen.agent} worker={chosen} act={actOnChosen} />}
        <Card title="Find agents" hint="an agent must have all the capabilities">
          <Form
            label="Find agents"
            fields={QUERY_FIELDS}
            values={query}
            submitLabel="Find"
            onSubmit={(values) => setParams({ ...params, ...values })}
          />
        </Card>
        {children}
      </Grid>
    </>
  );
}

function AgentCard({ worker, act }: { readonly worker: WorkerReading } & Act): ReactNode {
  const { agent: target, node, restartPolicy, status, quota, memoryRows } = worker;
  const isDown = !isRunning(worker);
  return (
    <Card title={target} hint="a leak leads up the quota ladder: warn, throttle, suspend, terminate">
      <p>
        Status: <strong>{status}</strong>. Quota: <strong>{quota}</strong>.{" "}
        {isDown ? "Only a running agent can crash or leak." : `Rows held: ${memoryRows}.`}
      </p>
      <Form
        label={`Restart policy of ${target}`}
        fields={POLICY_FIELDS}
        values={{ policy: restartPolicy }}
        submitLabel="Set policy"
        onSubmit={({ policy }) =>
          act({ kind: "set_restart_policy", target, policy: policy as RestartPolicy })
        }
      >
        <Button
          disabled={isDown}
          onPress={() =>
            act({ kind: "kill_process", target: `${nodeName(node)}:${target}`, reason: "crash" })
          }
        >
          Crash
        </Button>
        <Button disabled={isDown} onPress={() => act({ kind: "leak_agent_memory", target })}>
          Leak memory
        </Button>
        <Button onPress={() => act({ kind: "start_agent", target })}>Start</Button>
      </Form>
    </Card>
  );
}
