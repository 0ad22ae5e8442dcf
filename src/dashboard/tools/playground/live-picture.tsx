/** The Playground's picture: the program's processes, under what the last crash or the selected entry did, or what a crash would do. */
import { type CSSProperties, type ReactNode, useMemo, useRef, useState } from "react";
import {
  describeEntryOutcome,
  type EntryOutcome,
  type Queue,
  type Storage,
} from "#analysis/console/entry-outcome.ts";
import { formatRoundedDuration } from "#analysis/figures/numbers.ts";
import { pluralize } from "#beam/base/index.ts";
import { EVALUATOR_LABEL } from "#beam/world/console.ts";
import type { CrashStory, SupervisionAssigns, SupervisionRow } from "#worker/assigns/supervision.ts";
import type { PageProps } from "../../page.ts";
import { ProcessTree } from "../../parts/picture/supervision/process-tree.tsx";
import {
  KillButton,
  NodeChoice,
  nodeLabel,
  treeKeys,
} from "../../parts/picture/supervision/subject-controls.tsx";
import { nodeOf } from "../../parts/picture/supervision/tree-entries.ts";
import { needOfTree, type TreeNeed } from "../../parts/picture/supervision/tree-fit.ts";
import { type Subject, useSubject } from "../../parts/picture/supervision/use-subject.ts";
import { Button } from "../../parts/widgets/button.tsx";
import { useContainerSize } from "../../parts/widgets/use-container-size.ts";
import { uiStore, useRunState } from "../../state/hooks.ts";
import { setPage } from "../../state/ui-store.ts";
import "./outcome-picture.css";
import "./live-picture.css";

type Headline = readonly [title: string, detail: string];

function storyOf({ cards: [problem, ...later], exited, others = "", deadlock }: CrashStory): Headline {
  const isAllBack = exited.every(({ isBack, isRefilled }) => isBack && !isRefilled);
  // The picture marks what is back, but new workers in a pool need a sentence.
  const told = later.filter(({ tone }) => !isAllBack || tone === "response").map(({ title }) => title);
  const sentences = [deadlock, problem?.title, problem?.detail?.replace(/[^.…]$/, "$&."), ...told, others];
  const [title = "", ...details] = sentences.filter(Boolean);
  return [title, details.join(" ")];
}

const isOfProgram = ({ isIncidental, label }: SupervisionRow): boolean =>
  !isIncidental && label !== EVALUATOR_LABEL;

function headlineOf({ crash, deadlock, preview, rows }: SupervisionAssigns, subject: Subject): Headline {
  const { node, id, row, isSelected } = subject;
  if (deadlock !== undefined && !isSelected) return [deadlock, ""];
  if (crash !== undefined) return storyOf(crash);
  if (rows[node]?.state === "down") return [`${node} is down.`, ""];
  if (row === undefined)
    return Object.values(rows).some((one) => one.kind !== "node" && isOfProgram(one))
      ? ["Select a process to see what its crash would do.", ""]
      : ["Processes appear here when you start them.", ""];
  if (row.pid === null) return [`${row.label} is not running.`, ""];
  return preview !== null && preview.row === id ? preview.headline : [`If ${row.label} crashes, …`, ""];
}

/** The story of a crash is about its first exit. The console and the runtime are a subject only when selected. */
function subjectOf({ crash, rows }: SupervisionAssigns, subject: Subject): Subject {
  const first = crash?.exited[0];
  if (first !== undefined) return { ...subject, node: nodeOf(first.id), id: first.id, row: rows[first.id] };
  const { isSelected, row } = subject;
  return isSelected || row === undefined || isOfProgram(row)
    ? subject
    : { ...subject, id: undefined, row: undefined };
}

/** A node is drawn beside the others only in a column of this width, and if its whole tree is no higher. */
const SMALL_NODE_PX = { width: 190, height: 330 } as const;
/** A higher tree is folded on a laptop anyway, so it does not squeeze the diagram below it. */
const WHOLE_TREE_PX_MAX = 560;
const BORDERS_PX = 2;
const BELOW_OUTCOME_PX = 16;
const NODE_NAME_PX = 32;

/** All nodes if each is small, and otherwise the subject's. */
function drawnNodes(
  assigns: SupervisionAssigns,
  node: string,
  widthPx: number,
): ReadonlyMap<string, TreeNeed> {
  const nodes = assigns.order.filter((id) => assigns.rows[id]?.kind === "node");
  const columnPx = widthPx / nodes.length;
  if (nodes.length > 1 && columnPx >= SMALL_NODE_PX.width) {
    const all = new Map(nodes.map((one) => [one, needOfTree(assigns, one, columnPx)]));
    if ([...all.values()].every(({ easyPx, fitsWidth }) => fitsWidth && easyPx <= SMALL_NODE_PX.height))
      return all;
  }
  return new Map([[node, needOfTree(assigns, node, widthPx)]]);
}

/** The section's heights, from which the style sheet divides the column. */
function heightsOf(needs: readonly TreeNeed[], headerPx: number): CSSProperties {
  const abovePx = headerPx + BORDERS_PX + (needs.length > 1 ? NODE_NAME_PX : 0);
  const highest = (key: "leastPx" | "easyPx"): string =>
    `${abovePx + Math.min(2 * WHOLE_TREE_PX_MAX, Math.max(...needs.map((need) => need[key])))}px`;
  return { "--tree-least": highest("leastPx"), "--tree-easy": highest("easyPx") } as CSSProperties;
}

/** Few sizes, so that the tree seldom changes its size when a note does. */
const ZOOMS = [1.8, 1.5, 1.25] as const;

/** Enlarges a small tree in a large pane. */
function zoomOf(
  needs: readonly TreeNeed[],
  room: { readonly width: number; readonly height: number } | null,
): number {
  const [need] = needs;
  if (room === null || need === undefined || needs.length > 1) return 1;
  return ZOOMS.find((zoom) => zoom * need.widthPx <= room.width && zoom * need.easyPx <= room.height) ?? 1;
}

interface LivePictureProps extends PageProps<"supervision"> {
  /** The id of the selected entry. */
  readonly entry: string | undefined;
  /** Further buttons of its header. */
  readonly children: ReactNode;
}

/** A crash, or else the outcome of the entry, is told until the next entry or selection. */
function useStory(props: LivePictureProps) {
  const [dismissed, dismiss] = useState<readonly (string | undefined)[]>([]);
  const { crash } = props.assigns;
  const isTold = crash?.isLatest === true && !dismissed.includes(crash.event);
  const assigns = useMemo(
    () => (isTold ? props.assigns : { ...props.assigns, crash: undefined }),
    [props.assigns, isTold],
  );
  const followed = useSubject({ ...props, assigns });
  const choose = (id: string): void => {
    dismiss([crash?.event, props.entry]);
    followed.choose(id);
  };
  const ofEntry = useRunState(({ assigns: { exchanges } }) => exchanges?.outcomes[props.entry ?? ""]);
  const outcome =
    isTold || assigns.deadlock !== undefined || dismissed.includes(props.entry) ? undefined : ofEntry;
  return { assigns, outcome, subject: subjectOf(assigns, { ...followed, choose }) };
}

export function LivePicture(props: LivePictureProps): ReactNode {
  const { assigns, outcome, subject } = useStory(props);
  const { crash } = assigns;
  const { node, id, row, choose } = subject;
  const [title, detail] = outcome ? describeEntryOutcome(outcome) : headlineOf(assigns, subject);
  const trees = useRef<HTMLDivElement>(null);
  const room = useContainerSize(trees, true);
  const header = useRef<HTMLDivElement>(null);
  const { width = 0, height: headerPx = 0 } = useContainerSize(header, true) ?? {};
  const drawn = useMemo(() => drawnNodes(assigns, node, width), [assigns, node, width]);
  const needs = [...drawn.values()];
  return (
    <section
      className="card live-picture"
      aria-label="Processes"
      data-large={needs.some(({ leastPx }) => leastPx > WHOLE_TREE_PX_MAX)}
      data-nodes={drawn.size > 1}
      style={heightsOf(needs, headerPx + (outcome ? BELOW_OUTCOME_PX : 0))}
    >
      <div ref={header}>
        <header>
          <p
            role="status"
            title={outcome ? undefined : (crash?.lines.join("\n") ?? assigns.preview?.basis ?? undefined)}
          >
            <b>{title}</b> <span>{detail}</span>
          </p>
          {drawn.size === 1 && <NodeChoice {...{ assigns, subject }} />}
          {subject.isSelected && row?.pid && <Button onPress={() => props.select(row.pid)}>Inspect</Button>}
          {(id !== undefined || assigns.rows[node]?.state === "down") && (
            <KillButton {...props} subject={subject} isBrief />
          )}
          {props.children}
        </header>
        {outcome && <OutcomePicture outcome={outcome} />}
      </div>
      <div
        className="live-nodes"
        ref={trees}
        style={{ "--zoom": Math.min(outcome ? 1.25 : 2, zoomOf(needs, room)) } as CSSProperties}
      >
        {[...drawn.keys()].map((one) => (
          <div key={one}>
            {drawn.size > 1 && (
              <Button pressed={one === node} onPress={() => choose(one)}>
                {nodeLabel(assigns, one)}
              </Button>
            )}
            <ProcessTree
              assigns={assigns}
              node={one}
              isCompact
              subject={id}
              isSelected={crash === undefined}
              onSelect={choose}
              onKey={treeKeys({ ...props, subject })}
              onUnlisted={() => setPage(uiStore, "processes")}
            />
          </div>
        ))}
      </div>
    </section>
  );
}

// Draws what an entry's requests came to: their time in a server's queue, or the places where the server put their data.

function OutcomePicture({ outcome }: { readonly outcome: EntryOutcome }): ReactNode {
  return outcome.kind === "queue" ? <QueuePicture {...outcome} /> : <StoragePicture storage={outcome} />;
}

function QueuePicture({ server, requests, waitsUs }: Queue): ReactNode {
  const spanUs = Math.max(1, ...requests.map(({ endedUs }) => endedUs));
  const place = (fromUs: number, toUs: number): CSSProperties => ({
    left: `${(100 * fromUs) / spanUs}%`,
    width: `${(100 * Math.max(0, toUs - fromUs)) / spanUs}%`,
  });
  return (
    <figure className="outcome-queue" aria-label={`Requests to ${server}`}>
      <ol>
        {requests.map(({ number, isCall, sentUs, beganUs, endedUs, waitedUs }) => (
          <li key={number} data-call={isCall}>
            <span>{`${isCall ? "call" : "cast"} ${number}`}</span>
            <span className="outcome-track">
              <i data-part="queued" style={place(sentUs, beganUs)} />
              <i data-part="handled" style={place(beganUs, endedUs)} />
            </span>
            <b>{isCall ? formatRoundedDuration(waitedUs) : "no wait"}</b>
          </li>
        ))}
      </ol>
      <figcaption data-call={waitsUs !== null}>
        <span>
          <i data-part="queued" /> in the mailbox
        </span>
        <span>
          <i data-part="handled" /> being handled
        </span>
        <span>{waitsUs === null ? "sender's wait" : "caller's wait"}</span>
      </figcaption>
    </figure>
  );
}

function StoragePicture({ storage: { server, state, tables } }: { readonly storage: Storage }): ReactNode {
  return (
    <ul className="outcome-stores" aria-label="Where the data is">
      {[state, ...tables].map(({ table, size, lines, isChanged }) => (
        <li key={table} className="slab" data-changed={isChanged}>
          <b>{table === null ? `State of ${server}` : `ETS table ${table}`}</b>
          {lines.map((line) => (
            <code key={line}>{line}</code>
          ))}
          {size === 0 && <span>empty</span>}
          {size > lines.length && <span>{pluralize(size - lines.length, "more row")}</span>}
        </li>
      ))}
    </ul>
  );
}
