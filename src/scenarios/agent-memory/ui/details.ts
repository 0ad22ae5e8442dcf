/** Below the Memory picture: the newest retrievals, what one of them found and changed, and the memory as a file. */

import { useState } from "react";
import { decodeBytes } from "#beam/base/index.ts";
import { type CardPanel, defineTable, formatCell, type Sections } from "#dashboard/parts/panel-types.ts";
import { counted, secondsText } from "#dashboard/parts/widgets/words.ts";
import { reopenWith } from "#dashboard/state/reopen-with.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { attach } from "#worker/attachments/attach.ts";
import type { Parameters } from "#worker/protocol.ts";
import { parseMemory, whyTooLarge } from "../memory-file.ts";
import { type Outcome, RADIUS, type Situation } from "../model/vector-store.ts";
import type { MemoryData, RetrievalRow } from "../view/memory-view.ts";

const NAMES = {
  learningRate: "rate",
  momentum: "momentum",
  batchSize: "batch size",
  optimiser: "optimiser",
  hiddenUnits: "hidden units",
} as const;

export function changeOf({ from, to }: Situation): string {
  const keys = (Object.keys(NAMES) as (keyof typeof NAMES)[]).filter((key) => from[key] !== to[key]);
  return keys.map((key) => `${NAMES[key]} ${from[key]} → ${to[key]}`).join(", ");
}

function gainOf({ gain, margin }: Outcome): string {
  return `${gain.toFixed(3)} ± ${margin.toFixed(3)}`;
}

function isChangedVote(row: RetrievalRow): boolean {
  return row.kind === "vote" && row.decision !== row.without;
}

function effectOf(row: RetrievalRow): string {
  if (row.kind === "trial") return row.isSkipped ? "trial skipped" : "trial run";
  return isChangedVote(row) ? `${row.without} → ${row.decision}` : `still ${row.decision}`;
}

function explain(row: RetrievalRow): string {
  const count = row.neighbours.filter(({ distance }) => distance <= RADIUS).length;
  const similar = counted(count, "similar trial");
  const opening = `${row.agent}, ${changeOf(row.situation)}:`;
  if (row.kind === "trial")
    return row.isSkipped
      ? `${opening} ${similar} gained nothing measurable, so it skipped this one.`
      : `${opening} it found ${similar} and ran this one. Skipping takes at least two, all without a gain.`;
  const alone = `${opening} it measured a gain of ${gainOf(row.measured)}, which alone means ${row.without}.`;
  if (count === 0) return `${alone} No trial was similar.`;
  return `${alone} Pooled with ${similar} it is ${gainOf(row.pooled)}, so it voted ${row.decision}.`;
}

export function useDetails(data: MemoryData): Sections {
  // The row itself, so that it stays while newer retrievals push it out of the list.
  const [chosen, setChosen] = useState<RetrievalRow>();
  const storage = useStorageCard(data);
  return {
    "Lookups before trials and votes": () => [declareRetrievals(data, chosen, setChosen)],
    "Restart, import and export": () => [storage],
  };
}

function declareRetrievals(
  { retrievals: rows, summary, usesMemory }: MemoryData,
  chosen: RetrievalRow | undefined,
  onSelect: (row: RetrievalRow) => void,
): CardPanel[] {
  const shown = chosen ?? rows.find(isChangedVote) ?? rows[0];
  return [
    {
      title: "Retrievals",
      hint: `Before each vote and trial; votes are listed first. Votes changed so far: ${summary.votesChanged}`,
      table: defineTable({
        rows,
        id: (row) => row.id,
        selected: shown?.id,
        onSelect,
        columns: {
          Time: (row) => formatCell(row.atUs, secondsText),
          Agent: (row) => row.agent,
          Change: (row) => changeOf(row.situation),
          Effect: effectOf,
        },
        empty: usesMemory
          ? "No agent has searched its memory yet."
          : "The agents of this run have no memory.",
      }),
    },
    {
      title: "What was retrieved",
      hint: `Similar: distance up to ${RADIUS}`,
      text: shown === undefined ? [] : [explain(shown)],
      table: defineTable({
        rows: shown?.neighbours ?? [],
        id: ({ entry }) => entry.id,
        columns: {
          "Trial of": ({ entry }) => entry.id.split("/")[0] ?? "",
          Change: ({ entry }) => changeOf(entry),
          "Loss saved": ({ entry }) => ({ value: entry.gain, text: gainOf(entry) }),
          Distance: ({ distance }) =>
            formatCell(distance, (value) => `${value.toFixed(2)}${value <= RADIUS ? "" : " (far)"}`),
        },
        empty: "The memory was empty.",
      }),
    },
  ];
}

function useStorageCard({ usesMemory, imported }: MemoryData): CardPanel {
  const session = useSession();
  const [status, setStatus] = useState<CardPanel["status"]>();
  const rerun = (changes: Parameters): void => void reopenWith(session, changes);
  /** Returns what is wrong with the file; the open run is then left alone. */
  const open = async (file: File): Promise<string | undefined> => {
    const tooLarge = whyTooLarge(file.size);
    if (tooLarge !== undefined) return tooLarge;
    const bytes = new Uint8Array(await file.arrayBuffer());
    const parsed = parseMemory(bytes);
    if (!parsed.ok) return parsed.error;
    rerun({ useMemory: true, memory: attach(file.name, decodeBytes(bytes)) });
    return undefined;
  };
  const onFile = async (file: File): Promise<void> => {
    const error = await open(file).catch(() => "the file could not be read");
    setStatus(error === undefined ? undefined : { text: `${file.name}: ${error}`, isBad: true });
  };
  return {
    title: imported === "" ? "Stored memory" : `Memory, started from ${imported}`,
    hint: "A restart keeps the seed",
    controls: [
      {
        label: `Restart ${usesMemory ? "without" : "with"} memory`,
        onPress: () => rerun({ useMemory: !usesMemory, memory: "" }),
      },
      { label: "Import a memory…", inputLabel: "Memory file", accept: ".json", onFile },
      usesMemory && { label: "Export the memory", exportFormat: "memory" },
    ],
    status,
  };
}
