/** The processes inside a node's box. The outline is the kind, the fill the state, and the bar beside it the mailbox. */
import { memo, type ReactNode } from "react";
import type { StageNode, StageProcess } from "#worker/assigns/views.ts";
import type { Point } from "../../../../parts/picture/geometry.ts";
import { AgentShape, Box, type Fill, Label, NodeShape } from "../../../../parts/picture/shapes.tsx";
import type { Tone } from "../../../../parts/picture/tone.ts";
import { formatCount } from "../../../../parts/widgets/format.ts";
import { shortenLabel } from "../../../../parts/widgets/words.ts";
import { type EntityState, entityProps } from "./entity.ts";
import type { Size } from "./layout.ts";
import { layoutProcesses, type ProcessCell, type ProcessLayout } from "./process-layout.ts";
import { MAILBOX_LONG, processWords } from "./words.ts";

interface ProcessesProps extends EntityState, Pick<StageNode, "processes" | "processCount"> {
  readonly node: string;
  readonly box: Size;
}

const RADII = { tree: 12, list: 8, shapes: 8 } as const;
/** In a tree, the shape stands this far above the centre of its cell, and the name below. */
const LIFT = 14;
const NAME_CHARACTER_WIDTH = 6.5;

function centreOf({ at }: ProcessCell, { style, cell }: ProcessLayout): Point {
  if (style === "tree") return { x: at.x, y: at.y - LIFT };
  return style === "list" ? { x: at.x - cell.width / 2 + 13, y: at.y } : { x: at.x - 1, y: at.y };
}

export const Processes = memo(function Processes(props: ProcessesProps): ReactNode {
  const layout = layoutProcesses(props, props.box, props.selection);
  const { cells, cell, style, more } = layout;
  const target = { width: cell.width, height: Math.min(cell.height, 62) };
  return (
    <>
      {style === "tree" ? <path className="topology-stems" d={stemsOf(layout)} /> : null}
      {cells.map((one) => (
        <g key={one.pid} {...entityProps(one.pid, processWords(one.process, props.node), props, 2)}>
          <rect
            className="topology-target"
            x={one.at.x - target.width / 2}
            y={one.at.y - target.height / 2}
            {...target}
            rx={5}
          />
          <ProcessShape {...one.process} at={centreOf(one, layout)} radius={RADII[style]} />
        </g>
      ))}
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: it holds only texts, which the processes' own names repeat. */}
      <g className="topology-texts" aria-hidden="true">
        {cells.map((one) => (
          <Texts key={one.pid} process={one.process} at={centreOf(one, layout)} {...{ style, cell }} />
        ))}
        {more === null ? null : (
          <Label at={more.at} size={style === "list" ? 12 : 9} isBold>
            {style === "list" ? `${formatCount(more.count)} more` : `+${SHORT_NUMBER.format(more.count)}`}
          </Label>
        )}
      </g>
    </>
  );
});

const SHORT_NUMBER = new Intl.NumberFormat("en", { notation: "compact", maximumFractionDigits: 0 });

/** From below a supervisor's name to each of its children. */
function stemsOf(layout: ProcessLayout): string {
  const { cells, cell } = layout;
  const stems = cells.map((child) => {
    const parent = cells.find(({ pid }) => pid === child.process.supervisor);
    if (parent === undefined) return "";
    const { x, y } = parent.at;
    return `M${x} ${y + 16}V${y + cell.height / 2 - 3}H${child.at.x}V${centreOf(child, layout).y - RADII.tree}`;
  });
  return stems.join("");
}

function lookOf({ status, restarts }: Pick<StageProcess, "status" | "restarts">): readonly [Tone, Fill] {
  if (status === "suspended") return ["warning", "dashed"];
  if (status === "running" || status === "ready") return ["accent", "tint"];
  if (restarts > 0) return ["good", "tint"];
  return status === "blocked" ? ["neutral", "dashed"] : ["neutral", "plain"];
}

/** The bar grows with the logarithm of the mailbox, so that one message shows. It is full at this length. */
const MAILBOX_FULL = 64;

interface ShapeProps extends Pick<StageProcess, "kind" | "status" | "restarts" | "mailbox"> {
  readonly at: Point;
  readonly radius: number;
}

export function ProcessShape(props: ShapeProps): ReactNode {
  const { kind, mailbox, at, radius } = props;
  const [tone, fill] = lookOf(props);
  const side = 1.8 * radius;
  const height = Math.max(4, 2 * radius * Math.min(1, Math.log2(1 + mailbox) / Math.log2(1 + MAILBOX_FULL)));
  return (
    <>
      {kind === "agent" ? (
        <AgentShape radius={radius + 1} {...{ at, tone, fill }} />
      ) : kind === "worker" ? (
        <NodeShape {...{ at, radius, tone, fill }} />
      ) : (
        <Box
          at={{ x: at.x - side / 2, y: at.y - side / 2 }}
          width={side}
          height={side}
          radius={2}
          {...{ tone, fill }}
        />
      )}
      {mailbox === 0 ? null : (
        <rect
          className="picture-dot"
          data-tone={mailbox >= MAILBOX_LONG ? "bad" : "neutral"}
          {...{ x: at.x + radius + 1, y: at.y + radius - height, width: 5, height }}
        />
      )}
    </>
  );
}

function noteOn({ status, mailbox, restarts }: StageProcess): readonly [Tone, string] | undefined {
  if (status === "suspended") return ["warning", "suspended"];
  if (mailbox >= MAILBOX_LONG) return ["bad", `${formatCount(mailbox)} queued`];
  return restarts > 0 ? ["good", "restarted"] : undefined;
}

interface TextsProps extends Pick<ProcessLayout, "style" | "cell"> {
  readonly process: StageProcess;
  readonly at: Point;
}

function Texts({ process, at, style, cell }: TextsProps): ReactNode {
  const { label, restarts, kind } = process;
  const [tone, note = ""] = noteOn(process) ?? [];
  const characters = Math.floor((cell.width - (style === "list" ? 30 : 4)) / NAME_CHARACTER_WIDTH);
  return (
    <>
      {restarts === 0 ? null : (
        <Label at={at} size={restarts > 9 ? RADII[style] : RADII[style] + 2} isBold>
          {restarts > 99 ? "99+" : restarts}
        </Label>
      )}
      {style === "list" ? (
        <Label at={{ x: at.x + 15, y: at.y }} anchor="start" size={12} tone={tone}>
          {note !== "" && label.length + note.length + 2 <= characters
            ? `${label}: ${note}`
            : shortenLabel(label, characters)}
        </Label>
      ) : null}
      {style === "tree" ? (
        <Label at={{ x: at.x, y: at.y + 22 }} size={12}>
          {shortenLabel(label, characters)}
        </Label>
      ) : null}
      {style === "tree" && note !== "" ? (
        // A supervisor has its stem below its name.
        <Label
          at={kind === "supervisor" ? { x: at.x + 21, y: at.y } : { x: at.x, y: at.y + 36 }}
          anchor={kind === "supervisor" ? "start" : "middle"}
          size={10}
          tone={tone}
          isBold
        >
          {note}
        </Label>
      ) : null}
    </>
  );
}
