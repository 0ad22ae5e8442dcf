/** The Registry page: the backends of the process registries of all nodes, and the names in them. */
import type { ReactNode } from "react";
import type { LensProps } from "../../../web/lens.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { FilterBox } from "../../../web/widgets/filter-box.tsx";
import type { RegistryEntry } from "../view/assigns.ts";
import { NoPlatform, timeColumn } from "./page-elements.tsx";
import { RegistryBackends } from "./registry-backends.tsx";

const COLUMNS: readonly Column<RegistryEntry>[] = [
  { title: "Name", value: ({ key }) => key, widthPx: 210 },
  { title: "Namespace", value: ({ namespace }) => namespace, widthPx: 120 },
  { title: "Node", value: ({ node }) => node, widthPx: 72 },
  { title: "Pid", value: ({ pid }) => pid, widthPx: 96 },
  timeColumn("Registered", ({ registeredUs }) => registeredUs),
  { title: "Metadata", value: ({ metadata }) => metadata || null },
];

export function Lens(props: LensProps<"registry">): ReactNode {
  const { assigns, act, selection, select, params, setParams } = props;
  if (assigns.data === null) return <NoPlatform />;
  const { entries } = assigns.data;
  const filter = String(params["filter"] ?? "");
  const rows = entries.filter(({ key, namespace, node, pid, metadata }) =>
    [key, namespace, node, pid, metadata].join(" ").toLowerCase().includes(filter.trim().toLowerCase()),
  );
  const idOf = ({ node, namespace, key }: RegistryEntry): string => `${node} ${namespace} ${key}`;
  const selected = rows.find(({ pid }) => pid === selection);
  return (
    <Page
      label="Registry"
      lead="Each node has a process registry. Services and agents register a name there, and lose it when they exit."
    >
      <RegistryBackends data={assigns.data} act={act} params={params} setParams={setParams} />
      <Card
        title="Registered processes"
        hint={`${rows.length} of ${entries.length}`}
        action={
          <FilterBox
            label="Filter the registry"
            placeholder="Name, node or metadata"
            result={`${rows.length} of ${entries.length} entries match`}
            value={filter}
            onChange={(text) => setParams({ ...params, filter: text })}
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
          visibleRowsMax={19}
          empty={entries.length === 0 ? "No process is registered." : "No entry matches the filter."}
        />
      </Card>
    </Page>
  );
}
