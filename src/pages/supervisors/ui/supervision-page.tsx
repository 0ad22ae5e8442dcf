/** Supervisors: one node's live tree with the story of the last crash, that crash step by step, or all trees as a table. */
import { type ReactNode, useState } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Choice } from "../../../web/parts/choice.tsx";
import { PageIntro } from "../../../web/parts/story-cards.tsx";
import { ProcessTree } from "../../../web/picture/supervision/process-tree.tsx";
import { KillButton, NodeChoice, treeKeys } from "../../../web/picture/supervision/subject-controls.tsx";
import { isDistributedSupervisor } from "../../../web/picture/supervision/tree-entries.ts";
import { useSubject } from "../../../web/picture/supervision/use-subject.ts";
import { uiStore, useRun } from "../../../web/state/hooks.ts";
import { setPage } from "../../../web/state/ui-store.ts";
import { CrashCards } from "./crash-cards.tsx";
import { LastRestart } from "./last-restart.tsx";
import { SubjectCards } from "./subject-cards.tsx";
import { TreeTable } from "./tree-table.tsx";
import "./supervision-page.css";

const VIEWS = [
  ["tree", "Live tree"],
  ["restart", "Last restart"],
  ["table", "Table"],
] as const;

const INTROS = {
  node: "A supervisor restarts the processes below it when they crash.",
  cluster: "A node’s supervisors restart its services. The distributed supervisor restarts the agents.",
} as const;

/** The table asks the worker for a row of its own. */
const KEEP_PARAMS = (): void => undefined;

export function PageComponent(props: PageProps<"supervision">): ReactNode {
  return <Supervisors key={useRun((run) => run.scenario)} {...props} />;
}

function Supervisors(props: PageProps<"supervision">): ReactNode {
  const { assigns, select } = props;
  const [view, setView] = useState<string>("tree");
  const isTable = view === "table";
  const subject = useSubject(isTable ? { ...props, setParams: KEEP_PARAMS } : props);
  const { node, id, isSelected, choose } = subject;
  const onKey = treeKeys({ ...props, subject });
  const rows = Object.values(assigns.rows);
  const hasFailover = useRun(({ cluster }) => cluster?.lacksFailover !== true);
  const placesAgents =
    hasFailover && rows.some(isDistributedSupervisor) && rows.some(({ kind }) => kind === "agent");
  return (
    <div className="part-page supervisors">
      <PageIntro text={INTROS[placesAgents ? "cluster" : "node"]}>
        <Choice label="View" isLabelHidden value={view} options={VIEWS} onChange={setView} />
        {!isTable && <NodeChoice assigns={assigns} subject={subject} />}
        {!isTable && <KillButton {...props} subject={subject} />}
      </PageIntro>
      {isTable ? (
        <TreeTable {...props} />
      ) : (
        <CrashCards
          assigns={assigns}
          isExplained={view === "restart"}
          onExplain={(isOn) => setView(isOn ? "restart" : "tree")}
        />
      )}
      {view === "restart" && <LastRestart {...props} subject={subject} />}
      {view === "tree" && (
        <div className="supervisors-live">
          <ProcessTree
            key={node}
            {...{ assigns, node, isSelected, onKey }}
            subject={id}
            onSelect={choose}
            onUnlisted={() => setPage(uiStore, "processes")}
          />
          <SubjectCards {...{ assigns, select, subject }} />
        </div>
      )}
    </div>
  );
}
