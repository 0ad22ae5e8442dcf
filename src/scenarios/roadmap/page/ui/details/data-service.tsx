/** The hot calls, the outside service that agents load their examples from, and the requests through Comms. */

import type { ReactNode } from "react";
import { Form } from "#dashboard/parts/form.tsx";
import type { Field } from "#dashboard/parts/form-fields.ts";
import { Card, Grid } from "#dashboard/parts/page.tsx";
import { type Stat, StatCards } from "#dashboard/parts/stat-cards.tsx";
import { type Column, Table } from "#dashboard/parts/table.tsx";
import { formatCount, formatDuration } from "#dashboard/parts/widgets/format.ts";
import { counted, spelled } from "#dashboard/parts/widgets/words.ts";
import type { CallsReading, HotCallReading } from "#mabeam/platform/index.ts";
import type { Action } from "#worker/protocol.ts";

const formatMs = (ms: number | null): string => formatDuration(ms === null ? null : Math.round(1_000 * ms));

const CALL_COLUMNS: readonly Column<HotCallReading>[] = [
  { title: "Operation", value: ({ operation }) => operation },
  {
    title: "Made as",
    value: ({ isCured, cure, server }) => (isCured ? cure : `blocking call to ${spelled(server)}`),
  },
  {
    title: "Result after (p99)",
    value: ({ results }) => results.p99Ms,
    render: ({ results }) => formatMs(results.p99Ms),
    numeric: true,
    widthPx: 150,
  },
  { title: "Failed", value: ({ results }) => results.failures, numeric: true, widthPx: 76 },
];

const COLUMNS: readonly Column<CallsReading["requests"][number]>[] = [
  { title: "Request", value: ({ tag }) => spelled(tag), widthPx: 90 },
  { title: "Outcome", value: ({ outcome }) => spelled(outcome) },
  { title: "Count", value: ({ count }) => count, numeric: true, widthPx: 76 },
  {
    title: "p99",
    value: ({ p99Ms }) => p99Ms,
    render: ({ p99Ms }) => formatMs(p99Ms),
    numeric: true,
    widthPx: 88,
  },
];

const FIELDS: readonly Field[] = [
  { name: "ms", label: "Latency (ms)", type: "integer", min: 0, max: 60_000 },
  { name: "percent", label: "Error rate (%)", type: "integer", min: 0, max: 100 },
];

function statsOf({ comms, data }: CallsReading): readonly Stat[] {
  return [
    {
      label: "Requests in flight",
      value: `${comms.underWay}`,
      detail: `${comms.deduplicated} de-duplicated`,
    },
    {
      label: "Open circuit breakers",
      value: `${data.openBreakers}`,
      detail: `${counted(data.connections, "connection")} in use`,
      tone: data.openBreakers === 0 ? undefined : "warning",
    },
    {
      label: "Tasks that reused old data",
      value: formatCount(data.echoedTasks),
      detail: `${formatCount(data.freshTasks)} on fresh data`,
      hint: "An agent whose next load has not arrived trains on its last examples again",
    },
  ];
}

interface Props {
  readonly reading: CallsReading;
  readonly act: (action: Action) => void;
}

export function DataService({ reading, act }: Props): ReactNode {
  const target = "world";
  return (
    <>
      <Card title="Hot calls" hint="each has a feature flag">
        <Table
          label="Hot calls"
          columns={CALL_COLUMNS}
          rows={reading.hotCalls}
          rowId={({ id }) => id}
          visibleRowsMax={20}
          empty="This run has no hot calls."
        />
      </Card>
      <StatCards label="Summary" stats={statsOf(reading)} />
      <Grid>
        <Card title="Data service" hint="behind a rate limiter, a circuit breaker and a pool">
          <Form
            label="Data service"
            fields={FIELDS}
            values={{ ms: reading.data.latencyMs, percent: reading.data.errorPercent }}
            submitLabel="Apply"
            onSubmit={(_, { ms, percent }) => {
              if (ms !== undefined) act({ kind: "delay_data_service", target, ms: Number(ms) });
              if (percent !== undefined) act({ kind: "fail_data_service", target, percent: Number(percent) });
            }}
          />
        </Card>
        <Card title="Requests through Comms">
          <Table
            label="Requests through Comms"
            columns={COLUMNS}
            rows={reading.requests}
            rowId={({ tag, outcome }) => `${tag} ${outcome}`}
            empty="No request has finished yet."
          />
        </Card>
      </Grid>
    </>
  );
}
