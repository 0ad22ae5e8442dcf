/** The form for the load, the quotas and the variables that a user can pin. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Form } from "../../../web/parts/form.tsx";
import type { Field, FieldValue } from "../../../web/parts/form-fields.ts";
import { Card } from "../../../web/parts/page.tsx";
import { AUTO, RANGES, STRATEGIES, type Strategy, TOPOLOGIES, type Topology } from "../model/names.ts";
import type { Pools } from "../view/pools-view.ts";

function range(name: keyof typeof RANGES) {
  return { name, min: RANGES[name][0], max: RANGES[name][2] };
}

const FIELDS: readonly Field[] = [
  { ...range("jobsPerSecond"), label: "Mean jobs per second", type: "number" },
  { name: "strategy", label: "Strategy", type: "choice", choices: [AUTO, ...STRATEGIES] },
  { name: "topology", label: "Topology", type: "choice", choices: [AUTO, ...TOPOLOGIES] },
  { ...range("poolSize"), min: 0, label: "Agents per pool", type: "integer", hint: "0 is auto-scaling" },
  { ...range("cpuQuotaPercent"), label: "CPU quota (%)", type: "number" },
  { ...range("memoryQuotaRows"), label: "Memory quota (rows)", type: "integer" },
];

type Values = Readonly<Record<string, FieldValue>>;

export function SettingsCard({
  data,
  act,
}: { readonly data: Pools } & Pick<PageProps<"pools">, "act">): ReactNode {
  const target = "world";
  const apply = (values: Values, changed: Values): void => {
    const { jobsPerSecond, strategy, topology, poolSize } = changed;
    if (jobsPerSecond !== undefined) act({ kind: "set_job_rate", target, rate: Number(jobsPerSecond) });
    if (strategy !== undefined)
      act({ kind: "set_balancing_strategy", target, strategy: strategy as Strategy });
    if (topology !== undefined) act({ kind: "set_job_topology", target, topology: topology as Topology });
    if (poolSize === 0) act({ kind: "auto_scale_pools", target });
    else if (poolSize !== undefined) act({ kind: "set_pool_size", target, size: Number(poolSize) });
    if ("cpuQuotaPercent" in changed || "memoryQuotaRows" in changed)
      act({
        kind: "set_agent_quota",
        target,
        percent: Number(values["cpuQuotaPercent"]),
        rows: Number(values["memoryQuotaRows"]),
      });
  };
  return (
    <Card title="Load, variables and quotas" hint="auto leaves a variable to the agents">
      <Form
        label="Load, variables and quotas"
        fields={FIELDS}
        values={{ ...data.settings, ...data.pinned }}
        submitLabel="Apply"
        onSubmit={apply}
      />
    </Card>
  );
}
