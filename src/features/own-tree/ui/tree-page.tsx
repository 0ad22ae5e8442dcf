/** The user's supervision tree: its diagram, the editor, and what a crash of each process does. */

import type { ReactNode } from "react";
import type { Result } from "../../../engine/base/index.ts";
import { attach } from "../../../host/attachments/attach.ts";
import type { LensProps } from "../../../web/lens.ts";
import { Card, Grid, Page } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { TreeDiagram, type TreeNode } from "../../../web/parts/tree-diagram.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import type { CrashImpact } from "../model/crash-impact.ts";
import { type Placed, processesOf, type Tree } from "../model/tree.ts";
import { crashesText, impactSentence, listText } from "./impact-text.ts";
import { ImportCard } from "./import-card.tsx";
import { ProcessEditor } from "./process-editor.tsx";
import "./tree-page.css";

const COLUMNS: readonly Column<CrashImpact>[] = [
  { title: "Process", value: (row) => row.id },
  {
    title: "Crashes until shutdown",
    value: (row) => (row.outcome === "application_down" ? row.crashes : null),
    render: crashesText,
    numeric: true,
    widthPx: 190,
  },
  { title: "One crash restarts", value: (row) => listText(row.restarts) },
  { title: "One crash stops for good", value: (row) => listText(row.stops) },
];

export function Lens({ assigns, act, params, setParams }: LensProps<"tree-editor">): ReactNode {
  const { tree, impacts, running } = assigns;
  const session = useSession();
  const processes = processesOf(tree);
  const chosen = processes.find(({ spec }) => spec.id === params["chosen"]) ?? processes[0];
  const id = chosen?.spec.id ?? tree.id;
  const impact = impacts.find((one) => one.id === id);
  const choose = (chosenId: string): void => setParams({ ...params, chosen: chosenId });
  const apply = (changed: Result<Tree>, chosenId = id): string | undefined => {
    if (!changed.ok) return changed.error;
    choose(chosenId);
    void session.openRun({ parameters: { tree: attach("tree.json", JSON.stringify(changed.value)) } });
    return undefined;
  };
  const crashButton = (
    <Button
      disabled={!running.includes(id)}
      onPress={() => act({ kind: "kill_process", target: `n1:${id}`, reason: "kill" })}
    >
      Crash it now
    </Button>
  );
  return (
    <Page
      label="Tree editor"
      lead="Select a process to see what its crash does, and to edit it. Every change restarts the run; the browser’s Back undoes it."
    >
      <ImportCard tree={tree} apply={apply} />
      <Grid columnMinPx={380}>
        <Card title="Supervision tree" hint={statusOf(tree, impacts, running)} action={crashButton}>
          <p className="own-tree-impact" role="status">
            {impact === undefined ? null : impactSentence(impact)}
          </p>
          <TreeDiagram
            label="Your supervision tree"
            nodes={processes.map((placed) => nodeOf(placed, impact, running))}
            selected={id}
            onSelect={choose}
          />
        </Card>
        {chosen === undefined ? null : <ProcessEditor key={id} tree={tree} placed={chosen} apply={apply} />}
      </Grid>
      <Card title="Crash impact" hint="Measured by killing each process again as soon as it is back">
        <Table
          label="Crash impact"
          columns={COLUMNS}
          rows={impacts}
          rowId={(row) => row.id}
          selected={id}
          onSelect={(row) => choose(row.id)}
          empty="The tree is empty."
        />
      </Card>
    </Page>
  );
}

function statusOf(tree: Tree, impacts: readonly CrashImpact[], running: readonly string[]): string {
  if (impacts[0]?.outcome === "not_started")
    return "Does not start: a worker depends on a process that starts after it";
  return running.includes(tree.id)
    ? `${running.length} of ${impacts.length} processes running`
    : "The application is down";
}

function nodeOf(
  { spec, parent }: Placed,
  impact: CrashImpact | undefined,
  running: readonly string[],
): TreeNode {
  const node = { id: spec.id, parent: parent?.id ?? null, label: spec.id };
  const kind =
    spec.type === "supervisor" ? spec.strategy : spec.restart === "permanent" ? undefined : spec.restart;
  if (!running.includes(spec.id)) return { ...node, note: "down", tone: "bad" };
  if (impact?.restarts.includes(spec.id)) return { ...node, note: "would restart", tone: "preview" };
  if (parent !== undefined && impact?.stops.includes(spec.id) && impact.outcome !== "application_down")
    return { ...node, note: "would stop", tone: "preview" };
  return { ...node, note: kind };
}
