/** Supervisors: one node's live tree with the story of the last crash, that crash step by step, or all trees as a table. */
import { type ReactNode, useState } from "react";
import type { PageProps } from "../../page.ts";
import { Choice } from "../../parts/choice.tsx";
import { PlayButton } from "../../parts/story-actions.tsx";
import { PageIntro } from "../../parts/story-cards.tsx";
import { uiStore, useRun } from "../../state/hooks.ts";
import { setPage } from "../../state/ui-store.ts";
import { shortened } from "../../widgets/words.ts";
import { CrashCards } from "./crash-cards.tsx";
import { LastRestart } from "./last-restart.tsx";
import { ProcessTree } from "./process-tree.tsx";
import { rowAction } from "./row-actions.ts";
import { SubjectCards } from "./subject-cards.tsx";
import { TreeTable } from "./tree-table.tsx";
import { type Subject, useSubject } from "./use-subject.ts";
import "./supervision-page.css";

const VIEWS = [
  ["tree", "Live tree"],
  ["restart", "Last restart"],
  ["table", "Table"],
] as const;

const BUTTON_LENGTH_MAX = 28;

/** The table asks the worker for a row of its own. */
const KEEP_PARAMS = (): void => undefined;

export function PageComponent(props: PageProps<"supervision">): ReactNode {
  return <Supervisors key={useRun((run) => run.scenario)} {...props} />;
}

function Supervisors(props: PageProps<"supervision">): ReactNode {
  const { assigns, act, select } = props;
  const { rows } = assigns;
  const [view, setView] = useState<string>("tree");
  const isTable = view === "table";
  const subject = useSubject(isTable ? { ...props, setParams: KEEP_PARAMS } : props);
  const { node, id, isSelected, choose } = subject;
  const isDown = rows[node]?.state === "down";
  const actOn = (target: string): void => {
    const entry = rows[target] && rowAction(rows[target]);
    if (!entry) return;
    if (props.selection !== null) choose(target);
    act(entry.action);
  };
  const onKey = (key: string, target: string): boolean => {
    const letter = key.toUpperCase();
    if (letter === "K") actOn(target);
    // These go on to the inspector's actions, which apply to the selection.
    else if (letter === "P" || letter === "X") choose(target);
    return letter === "K";
  };
  return (
    <div className="supervisors">
      <PageIntro text="A supervisor restarts the processes below it when they crash.">
        <Choice label="View" isLabelHidden value={view} options={VIEWS} onChange={setView} />
        {!isTable && <NodeChoice assigns={assigns} subject={subject} />}
        {!isTable && (
          <PlayButton
            isPrimary
            label={
              isDown
                ? `Restart ${node}`
                : `Kill ${shortened(subject.label ?? "a process", BUTTON_LENGTH_MAX)}`
            }
            onPress={isDown || subject.row?.pid ? () => actOn(isDown ? node : (id ?? "")) : null}
          />
        )}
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

function NodeChoice({
  assigns: { order, rows },
  subject: { node, choose },
}: Pick<PageProps<"supervision">, "assigns"> & { readonly subject: Subject }): ReactNode {
  const nodes = order.filter((one) => rows[one]?.kind === "node");
  return (
    nodes.length > 1 && (
      <Choice
        label="Node"
        isLabelHidden
        value={node}
        onChange={choose}
        options={nodes.map((one) => [
          one,
          rows[one]?.state === "running" ? one : `${one} (${rows[one]?.state})`,
        ])}
      />
    )
  );
}
