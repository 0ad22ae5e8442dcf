/** The Playground's picture: the program's processes, under what a crash would do or what the last one did. */
import { type ReactNode, useMemo, useState } from "react";
import { EVALUATOR_LABEL } from "../../../engine/world/console.ts";
import type { CrashStory, SupervisionAssigns } from "../../../host/assigns/supervision.ts";
import type { PageProps } from "../../page.ts";
import { uiStore } from "../../state/hooks.ts";
import { setPage } from "../../state/ui-store.ts";
import { Button } from "../../widgets/button.tsx";
import { ProcessTree } from "./process-tree.tsx";
import { KillButton, NodeChoice, treeKeys } from "./subject-controls.tsx";
import { nodeOf } from "./tree-fold.ts";
import { type Subject, useSubject } from "./use-subject.ts";
import "./live-picture.css";

type Headline = readonly [title: string, detail: string];

function storyOf({ cards: [problem, ...later], exited }: CrashStory): Headline {
  const isAllBack = exited.every(({ isBack, isRefilled }) => isBack && !isRefilled);
  // The picture marks what is back, but new workers in a pool need a sentence.
  const told = later.filter(({ tone }) => !isAllBack || tone === "response").map(({ title }) => title);
  return [problem?.title ?? "", [problem?.detail?.replace(/[^.…]$/, "$&.") ?? [], told].flat().join(" ")];
}

function headlineOf({ crash, preview, rows }: SupervisionAssigns, { node, id, row }: Subject): Headline {
  if (crash !== undefined) return storyOf(crash);
  if (rows[node]?.state === "down") return [`${node} is down.`, ""];
  if (row === undefined) return ["Processes appear here when you start them.", ""];
  if (row.pid === null) return [`${row.label} is not running.`, ""];
  return preview !== null && preview.row === id ? preview.headline : [`If ${row.label} crashes, …`, ""];
}

/** The story of a crash is about its first exit. The console and the runtime are a subject only when selected. */
function subjectOf({ crash, rows }: SupervisionAssigns, subject: Subject): Subject {
  const first = crash?.exited[0];
  if (first !== undefined) return { ...subject, node: nodeOf(first.id), id: first.id, row: rows[first.id] };
  const { isSelected, row } = subject;
  return isSelected || !(row?.isIncidental || row?.label === EVALUATOR_LABEL)
    ? subject
    : { ...subject, id: undefined, row: undefined };
}

export function LivePicture(props: PageProps<"supervision">): ReactNode {
  // A story stays until the next entry or selection.
  const [dismissed, dismiss] = useState<string | undefined>(undefined);
  const { crash } = props.assigns;
  const isTold = crash?.isLatest === true && crash.event !== dismissed;
  const assigns = useMemo(
    () => (isTold ? props.assigns : { ...props.assigns, crash: undefined }),
    [props.assigns, isTold],
  );
  const followed = useSubject({ ...props, assigns });
  const choose = (id: string): void => {
    dismiss(crash?.event);
    followed.choose(id);
  };
  const subject = subjectOf(assigns, { ...followed, choose });
  const { node, id, row } = subject;
  const [title, detail] = headlineOf(assigns, subject);
  return (
    <section className="live-picture" aria-label="Processes">
      <header>
        <p role="status" title={isTold ? crash.lines.join("\n") : (assigns.preview?.basis ?? undefined)}>
          <b>{title}</b> <span>{detail}</span>
        </p>
        <NodeChoice {...{ assigns, subject }} />
        {followed.isSelected && row?.pid && <Button onPress={() => props.select(row.pid)}>Inspect</Button>}
        {(id !== undefined || assigns.rows[node]?.state === "down") && (
          <KillButton {...props} subject={subject} isBrief />
        )}
      </header>
      <ProcessTree
        key={node}
        {...{ assigns, node }}
        isCompact
        subject={id}
        isSelected={!isTold}
        onSelect={choose}
        onKey={treeKeys({ ...props, subject })}
        onUnlisted={() => setPage(uiStore, "processes")}
      />
    </section>
  );
}
