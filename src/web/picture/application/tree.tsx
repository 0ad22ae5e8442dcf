/** The application's supervision tree as an outline, at the left of its cells or above them. */

import type { ReactNode } from "react";
import { Control } from "../control.tsx";
import { Box, type Fill, Label } from "../shapes.tsx";
import type { Tone } from "../tone.ts";
import { LABEL_PADDING, type Layout, type PlacedRow } from "./layout.ts";
import { chooseText, listShortNames, measureText } from "./wording.ts";

interface TreeProps {
  readonly layout: Layout;
  readonly onUnfold: (rows: readonly string[]) => void;
}

const NOTE_GAP = 8;

export function Tree({ layout, onUnfold }: TreeProps): ReactNode {
  const { rows } = layout;
  const edges = rows.flatMap(({ parent, x, y }) => {
    const above = rows.find(({ id }) => id === parent);
    return above ? `M${(above.x + x) / 2} ${above.y}V${y}H${x}` : [];
  });
  return (
    <>
      <path className="application-edges" d={edges.join("")} />
      {rows.map((row) => (
        <RowLabel key={row.id} {...{ row, layout, onUnfold }} />
      ))}
    </>
  );
}

function lookOf(row: PlacedRow): readonly [Tone, Fill] {
  if (row.hasTrouble) return ["warning", "plain"];
  if (row.kind === "worker" || row.kind === "store") return ["neutral", "pale"];
  return ["accent", row.depth === 0 && row.kind === "supervisor" ? "solid" : "tint"];
}

function RowLabel({ row, layout, onUnfold }: TreeProps & { readonly row: PlacedRow }): ReactNode {
  const { label, note, kind, x, y, room, folded } = row;
  const { labelHeight: height, columns, isStacked } = layout;
  const [tone, fill] = lookOf(row);
  const isBold = tone !== "neutral";
  const count = folded.length > 0 ? ` +${folded.length}` : "";
  const text =
    chooseText(listShortNames(label), room - LABEL_PADDING - measureText(count, true), isBold) + count;
  const width = measureText(text, isBold) + LABEL_PADDING;
  // Above the cells, a note would cross the borders of the nodes' columns.
  const notes = isStacked ? [] : listShortNames(note);
  const shortNote = notes.find((one) => width + NOTE_GAP + measureText(one) <= room) ?? "";
  const end = x + width + (shortNote === "" ? 0 : NOTE_GAP + measureText(shortNote)) + NOTE_GAP;
  const box = (
    <Box
      at={{ x, y: y - height / 2 }}
      radius={kind === "worker" ? height / 2 : 5}
      {...{ width, height, tone, fill }}
    >
      <Label at={{ x: width / 2, y: height / 2 }} isBold={isBold}>
        {text}
      </Label>
    </Box>
  );
  return (
    <g data-row={label}>
      {kind !== "supervisor" && !isStacked && (
        <path className="application-leader" d={`M${end} ${y}H${Math.max(end, columns[0]?.x ?? 0)}`} />
      )}
      {folded.length === 0 ? (
        <g>
          <title>{label}</title>
          {box}
        </g>
      ) : (
        <Control label={`Show ${folded.length} more below ${label}`} onPress={() => onUnfold(folded)}>
          {box}
        </Control>
      )}
      {shortNote !== "" && (
        <Label at={{ x: x + width + NOTE_GAP, y }} anchor="start" tone="neutral">
          {shortNote}
        </Label>
      )}
    </g>
  );
}
