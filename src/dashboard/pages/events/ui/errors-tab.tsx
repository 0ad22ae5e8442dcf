/** The Errors tab of the Events page: what the services have reported, with code and severity. */
import type { ReactNode } from "react";
import { ERRORS_KEPT } from "#foundation/errors/index.ts";
import type { PageProps } from "../../../page.ts";
import { useThrottled } from "../../../parts/charts/use-throttled.ts";
import { Card, Page } from "../../../parts/page.tsx";
import { type Column, Table } from "../../../parts/table.tsx";
import { timeColumn } from "../../shared/ui/page-elements.tsx";
import type { ErrorRow } from "../../shared/view/assigns.ts";

const SEVERITIES = ["low", "medium", "high", "critical"];

const COLUMNS: readonly Column<ErrorRow>[] = [
  timeColumn("Time", ({ atUs }) => atUs),
  { title: "Code", value: ({ code }) => String(code), widthPx: 72 },
  {
    title: "Severity",
    value: ({ severity }) => SEVERITIES.indexOf(severity),
    render: ({ severity }) => (SEVERITIES.indexOf(severity) > 1 ? <strong>{severity}</strong> : severity),
    widthPx: 96,
  },
  { title: "Type", value: ({ type }) => type, widthPx: 210 },
  { title: "Node", value: ({ node }) => node, widthPx: 68 },
  { title: "Message", value: ({ message }) => message },
];

export function ErrorsTab({ assigns, playing, select }: PageProps<"events">): ReactNode {
  const rows = useThrottled(assigns.errors ?? [], playing ? 1_000 : 0);
  return (
    <Page label="Errors" lead={`Each node keeps the newest ${ERRORS_KEPT} errors of each code.`}>
      <Card title="Reported errors" hint="select one to see its context">
        <Table
          label="Errors"
          columns={COLUMNS}
          rows={rows}
          rowId={({ id }) => id}
          onSelect={({ id }) => select(id)}
          visibleRowsMax={18}
          empty="No service has reported an error. Kill an agent, or fail the data loads."
        />
      </Card>
    </Page>
  );
}
