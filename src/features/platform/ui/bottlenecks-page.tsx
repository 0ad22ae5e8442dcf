/** The Bottlenecks page: each hot call as a blocking call and cured, the requests through Comms, and the data service. */
import type { ReactNode } from "react";
import type { CallsReading, HotCallReading } from "../../../platform/cluster/index.ts";
import type { LensProps } from "../../../web/lens.ts";
import { Form } from "../../../web/parts/form.tsx";
import type { Field } from "../../../web/parts/form-fields.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Stat, StatCards } from "../../../web/parts/stat-cards.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { formatCount, formatDuration } from "../../../web/widgets/format.ts";
import { counted, NoPlatform, Status } from "./page-elements.tsx";

function durationColumn<Row>(title: string, widthPx: number, ms: (row: Row) => number | null): Column<Row> {
  const render = (row: Row): string => {
    const value = ms(row);
    return formatDuration(value === null ? null : Math.round(1_000 * value));
  };
  return { title, value: ms, render, numeric: true, widthPx };
}

const HOT_CALL_COLUMNS: readonly Column<HotCallReading>[] = [
  { title: "Hot call", value: ({ operation }) => operation, widthPx: 208 },
  {
    title: "Runs as",
    value: ({ isCured, cure }) => (isCured ? cure : "blocking call"),
    render: ({ isCured, cure }) => (isCured ? cure : <Status tone="warning">blocking call</Status>),
    widthPx: 116,
  },
  { title: "Server", value: ({ server }) => server, widthPx: 136 },
  { title: "Blocking", value: ({ blocking }) => blocking.count, numeric: true, widthPx: 88 },
  durationColumn("Blocking p99", 116, ({ blocking }) => blocking.p99Ms),
  { title: "Async", value: ({ cured }) => cured.count, numeric: true, widthPx: 72 },
  durationColumn("Async p99", 96, ({ cured }) => cured.p99Ms),
  { title: "Mailbox", value: ({ mailbox }) => mailbox, numeric: true, widthPx: 80 },
  durationColumn("Staleness", 96, ({ stalenessMs }) => stalenessMs),
];

const REQUEST_COLUMNS: readonly Column<CallsReading["requests"][number]>[] = [
  { title: "Request", value: ({ tag }) => tag, widthPx: 90 },
  { title: "Outcome", value: ({ outcome }) => outcome },
  { title: "Count", value: ({ count }) => count, numeric: true, widthPx: 76 },
  durationColumn("p99", 88, ({ p99Ms }) => p99Ms),
];

const DATA_FIELDS: readonly Field[] = [
  { name: "ms", label: "Latency (ms)", type: "integer", min: 0, max: 60_000 },
  { name: "percent", label: "Error rate (%)", type: "integer", min: 0, max: 100 },
];

function statsOf({ hotCalls, comms, data }: CallsReading): readonly Stat[] {
  const blocking = hotCalls.filter(({ isCured }) => !isCured).length;
  return [
    {
      label: "Hot calls that block",
      value: `${blocking} of ${hotCalls.length}`,
      detail: `${counted(
        hotCalls.reduce((sum, call) => sum + call.blocking.count, 0),
        "blocking call",
      )} made`,
    },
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

export function Lens({ assigns, act, params, setParams }: LensProps<"bottlenecks">): ReactNode {
  if (assigns.data === null) return <NoPlatform />;
  const { hotCalls, requests, data } = assigns.data;
  const chosen = hotCalls.find(({ id }) => id === params["call"]) ?? (hotCalls[0] as HotCallReading);
  const target = "world";
  return (
    <Page
      label="Bottlenecks"
      lead="Frequent calls to a single GenServer, counted while they block the caller and once they no longer do. Suspend a server on the Services page to see who waits for it."
    >
      <StatCards label="Summary" stats={statsOf(assigns.data)} />
      <Card
        title="Hot calls"
        action={
          <Button
            onPress={() =>
              act({ kind: "switch_flag", target, flag: chosen.id, to: chosen.isCured ? "off" : "on" })
            }
          >{`Make “${chosen.operation}” ${chosen.isCured ? "blocking" : "non-blocking"}`}</Button>
        }
        hint="select one to switch it; staleness is the age of the server's oldest message"
      >
        <Table
          label="Hot calls"
          columns={HOT_CALL_COLUMNS}
          rows={hotCalls}
          rowId={({ id }) => id}
          selected={chosen.id}
          onSelect={({ id }) => setParams({ ...params, call: id })}
          visibleRowsMax={hotCalls.length}
          empty="No hot calls."
        />
        <p className="part-hint">{`${chosen.title}. ${chosen.what}`}</p>
      </Card>
      <Grid>
        <Card title="Data service" hint="behind a rate limiter, a circuit breaker and a pool">
          <Form
            label="Data service"
            fields={DATA_FIELDS}
            values={{ ms: data.latencyMs, percent: data.errorPercent }}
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
            columns={REQUEST_COLUMNS}
            rows={requests}
            rowId={({ tag, outcome }) => `${tag} ${outcome}`}
            empty="No request has finished yet."
          />
        </Card>
      </Grid>
    </Page>
  );
}
