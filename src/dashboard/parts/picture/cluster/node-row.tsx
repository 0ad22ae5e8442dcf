/** One node as a row. Its slab and its requests lie under the ground that a stroke cuts on, and its controls above. */

import type { ReactNode } from "react";
import type { PictureNode, PictureRequests } from "#analysis/cluster/picture-data.ts";
import { Control } from "../control.tsx";
import { translate } from "../geometry.ts";
import { Badge, Label } from "../shapes.tsx";
import { Agents, type AgentsProps } from "./agents.tsx";
import type { TuningMarks } from "./marks.ts";
import { NodeDisc } from "./node-disc.tsx";
import { Notes } from "./notes.tsx";
import { isNodeSilent, judgeQueue, measuresPart, RequestPath } from "./requests.tsx";
import { placeAgents, placeRowNotes, type RowLayout } from "./row-layout.ts";
import { briefNotesOn, type Note, noteRequests, noteState, notesOn, stateOf } from "./wording.ts";

export interface RowProps extends AgentsProps {
  readonly layout: RowLayout;
  readonly requests?: PictureRequests | undefined;
  /** For a page whose cards and charts tell the details: the notes are few and short. */
  readonly isBrief?: boolean | undefined;
  readonly onNode?: ((name: string) => void) | undefined;
}

/** A finger needs a larger target than the circle of a narrow row. */
const TARGET_PX = 45;

export function noteTrials(marks: TuningMarks | undefined, index: number): readonly Note[] {
  return marks?.trials.flatMap(({ nodes, note }) => (nodes.includes(index) ? note : [])) ?? [];
}

export function RowSlab(props: RowProps & { readonly speed: number }): ReactNode {
  const { data, layout, requests, marks, index, speed } = props;
  const { name, status, isCutOff, isExtra } = data.nodes[index] as PictureNode;
  const { left, right, rowHeight, ys } = layout;
  const [trial] = requests && isNodeSilent(requests, index) ? [] : noteTrials(marks, index);
  const isOverrun = requests !== undefined && judgeQueue(requests, index) === "bad";
  const trouble = status !== "up" ? status : isOverrun ? "overloaded" : isCutOff ? "cut off" : undefined;
  return (
    <g data-lane={name} data-trial={trial && true}>
      <rect
        className="cluster-slab"
        data-trouble={trouble}
        x={left}
        y={(ys[index] ?? 0) - rowHeight / 2}
        width={right - left}
        height={rowHeight}
        rx={Math.min(14, Math.round(rowHeight / 4))}
      />
      {requests && !isExtra && (
        <RequestPath {...{ layout, requests, index, speed }} trialTone={trial?.tone} />
      )}
    </g>
  );
}

export function RowControls(props: RowProps): ReactNode {
  const { data, layout, index, marks, selection, onNode, onAgent } = props;
  const { name, status } = data.nodes[index] as PictureNode;
  const { x, radius, isNameInside } = layout.node;
  const state = stateOf(data, index);
  const nameSize = isNameInside
    ? Math.max(13, Math.min(16, 0.7 * radius))
    : Math.min(13, layout.rowHeight + 1);
  const targetHeight = Math.min(TARGET_PX, layout.rowHeight);
  const disc = (
    <>
      <NodeDisc {...{ data, index, radius }} at={{ x, y: 0 }} timerRadius={radius + 2} leaderFill="solid">
        {selection === name ? <circle className="cluster-selected" r={radius + 4} /> : null}
        {isNameInside && (
          <Label at={{ x: 0, y: 0 }} size={nameSize} isBold>
            {name}
          </Label>
        )}
      </NodeDisc>
      {!isNameInside && (
        <Label at={{ x: x - radius - 5, y: 0 }} anchor="end" size={nameSize} isBold>
          {name}
        </Label>
      )}
      {status === "up" ? null : (
        <Badge
          at={isNameInside ? { x: x + 0.8 * radius, y: 0.7 * radius } : { x, y: 0 }}
          sign={status === "down" ? "cross" : "pause"}
          radius={isNameInside ? Math.max(6, 0.38 * radius) : radius + 1}
        />
      )}
    </>
  );
  return (
    <g
      className="cluster-row"
      data-node={name}
      data-state={state}
      transform={translate({ x: 0, y: layout.ys[index] ?? 0 })}
    >
      {onNode === undefined ? (
        disc
      ) : (
        <Control label={`${name} ${state}`.trim()} onPress={() => onNode(name)}>
          <rect
            x={x - TARGET_PX / 2}
            y={-targetHeight / 2}
            width={TARGET_PX}
            height={targetHeight}
            fill="transparent"
            stroke="none"
          />
          {disc}
        </Control>
      )}
      <Agents {...{ data, index, marks, selection, onAgent }} place={(count) => placeAgents(layout, count)} />
      <RowNotes {...props} />
    </g>
  );
}

function RowNotes({ data, layout, requests, marks, index, isBrief }: RowProps): ReactNode {
  const onNode = [
    ...noteState(data, index),
    ...(isBrief ? briefNotesOn : notesOn)(data, index),
    ...(marks?.notes[index] ?? []),
  ];
  const { clients } = requests ?? {};
  const isSilent = requests !== undefined && isNodeSilent(requests, index);
  // On a brief page the queue's colour is enough, where there is a queue.
  const hasResults =
    requests && clients && (measuresPart(requests, "queues") ? !isBrief : judgeQueue(requests, index));
  const results = hasResults ? noteRequests(clients.queues[index], clients.objectiveMs) : [];
  // So are the colour and the number of a batch whose size is on trial.
  const batchTrial = isBrief ? `trying ${clients?.queues[index]?.concurrency}` : undefined;
  const trials = noteTrials(marks, index).filter(({ text }) => text !== batchTrial);
  const notes = placeRowNotes(layout, onNode, isSilent ? [] : [...trials, ...results]);
  return notes.length === 0 ? null : (
    <g pointerEvents="none">
      <Notes notes={notes} isBare={layout.isDense} />
    </g>
  );
}
