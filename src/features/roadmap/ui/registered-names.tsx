/** The names in every node's registry. */
import { type ReactNode, useState } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Card } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { FilterBox } from "../../../web/widgets/filter-box.tsx";
import { formatTime } from "../../../web/widgets/format.ts";
import type { RegisteredName } from "../view/assigns.ts";

const COLUMNS: readonly Column<RegisteredName>[] = [
  { title: "Name", value: ({ key }) => key, widthPx: 210 },
  { title: "Namespace", value: ({ namespace }) => namespace, widthPx: 120 },
  { title: "Node", value: ({ node }) => node, widthPx: 72 },
  { title: "Pid", value: ({ pid }) => pid, widthPx: 96 },
  {
    title: "Registered",
    value: ({ registeredUs }) => registeredUs,
    render: ({ registeredUs }) => formatTime(registeredUs),
    widthPx: 116,
  },
  { title: "Metadata", value: ({ metadata }) => metadata || null },
];

interface Props extends Pick<PageProps<"registry">, "selection" | "select"> {
  readonly names: readonly RegisteredName[];
}

function idOf({ node, namespace, key }: RegisteredName): string {
  return `${node} ${namespace} ${key}`;
}

export function RegisteredNames({ names, selection, select }: Props): ReactNode {
  const [filter, setFilter] = useState("");
  const rows = names.filter(({ key, namespace, node, pid, metadata }) =>
    [key, namespace, node, pid, metadata].join(" ").toLowerCase().includes(filter.trim().toLowerCase()),
  );
  const selected = rows.find(({ pid }) => pid === selection);
  return (
    <Card
      title="Registered processes"
      hint={`${rows.length} of ${names.length}`}
      action={
        <FilterBox
          label="Filter the registry"
          placeholder="Name, node or metadata"
          result={`${rows.length} of ${names.length} entries match`}
          value={filter}
          onChange={setFilter}
        />
      }
    >
      <Table
        label="Registered processes"
        columns={COLUMNS}
        rows={rows}
        rowId={idOf}
        selected={selected === undefined ? null : idOf(selected)}
        onSelect={({ pid }) => select(pid)}
        visibleRowsMax={8}
        empty={names.length === 0 ? "No process is registered." : "No entry matches the filter."}
      />
    </Card>
  );
}
