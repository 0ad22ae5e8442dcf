/** A few entries of the audit log as a hash chain. A click edits an entry in a copy, whose hash is really computed again. */

import { type ReactNode, useState } from "react";
import { type AuditEntry, hashOfEntry } from "../../../platform/security/audit/index.ts";
import { Control } from "../../../web/picture/control.tsx";
import { translate } from "../../../web/picture/geometry.ts";
import { Link } from "../../../web/picture/links.tsx";
import { Picture } from "../../../web/picture/picture.tsx";
import { Badge, Box, Label } from "../../../web/picture/shapes.tsx";
import { FORGER } from "../model/names.ts";

const HEIGHT = 78;
const [PREVIOUS_Y, HASH_Y] = [49, 66];

const short = (hash: string): string => hash.slice(0, 4);

/** As someone would who covers their tracks: the outcome is reversed. */
function edited(entry: AuditEntry): AuditEntry {
  const changed = { ...entry, outcome: entry.outcome === "denied" ? "allowed" : "denied" } as const;
  return { ...changed, hash: hashOfEntry(changed) };
}

/** From the forger's latest proposal on, so that the entries stand still while the log grows. */
function shownEntries(audit: readonly AuditEntry[], count: number): readonly AuditEntry[] {
  const first = Math.max(
    0,
    audit.findLastIndex(({ principal, action }) => principal === FORGER && action === "propose"),
  );
  return audit.slice(first, first + count);
}

function Entry({
  entry,
  width,
  isEdited,
}: {
  readonly entry: AuditEntry;
  readonly width: number;
  readonly isEdited: boolean;
}): ReactNode {
  const { number, outcome, principal, action, previous, hash } = entry;
  const isWide = width > 140;
  const field = (y: number, title: string, value: string, isChanged: boolean): ReactNode => (
    <>
      <Label at={{ x: 7, y }} anchor="start" size={11} tone="neutral">
        {title}
      </Label>
      <Label
        at={{ x: width - 7, y }}
        anchor="end"
        size={12}
        {...(isChanged && { tone: "bad", isBold: true })}
      >
        {short(value)}
      </Label>
    </>
  );
  return (
    <Box
      at={{ x: 0, y: 0 }}
      width={width}
      height={HEIGHT}
      radius={6}
      {...(isEdited && { tone: "bad", fill: "tint" })}
    >
      <Label
        at={{ x: 7, y: 13 }}
        anchor="start"
        size={isWide ? 12 : 11}
        isBold
        tone={isEdited ? "bad" : undefined}
      >
        {`#${number} ${outcome}`}
      </Label>
      <Label at={{ x: 7, y: 30 }} anchor="start" size={11}>
        {(isWide ? `${action}: ${principal}` : principal).slice(0, isWide ? 22 : 13)}
      </Label>
      {field(PREVIOUS_Y, isWide ? "previous" : "prev.", previous, false)}
      {field(HASH_Y, "hash", hash, isEdited)}
    </Box>
  );
}

interface Props {
  readonly audit: readonly AuditEntry[];
}

const STILL = { playing: false, drawTimeUs: (): number => 0 } as const;

export function AuditChain({ audit }: Props): ReactNode {
  return (
    <div className="security-chain">
      <Picture
        label="Hash chain"
        description="Each entry of the audit log holds the hash of the one before."
        wide={{ width: 960, height: 124 }}
        narrow={{ width: 360, height: 124 }}
        {...STILL}
      >
        {({ isNarrow }) => <Chain {...{ audit, isNarrow }} />}
      </Picture>
    </div>
  );
}

function Chain({ audit, isNarrow }: Props & { readonly isNarrow: boolean }): ReactNode {
  const [editedHash, setEditedHash] = useState<string | null>(null);
  const [count, step, gap] = isNarrow ? [3, 119, 20] : [5, 191, 34];
  const width = step - gap;
  const entries = shownEntries(audit, count);
  const original = entries.find(({ hash }) => hash === editedHash);
  const copy = original && edited(original);
  return (
    <g transform="translate(2 0)">
      <Label at={{ x: 0, y: 8 }} anchor="start" isBold>
        Audit log
      </Label>
      <Label at={{ x: 76, y: 8 }} anchor="start" size={isNarrow ? 11 : 13} tone="neutral">
        {entries.length === 0 ? "no entry yet" : "each entry holds the hash of the one before"}
      </Label>
      {entries.map((entry, index) => {
        const isEdited = entry === original;
        const link = { from: { x: width, y: HASH_Y }, to: { x: step, y: PREVIOUS_Y } };
        return (
          <g key={entry.hash} transform={translate({ x: index * step, y: 22 })}>
            {entry === audit.at(-1) && !isEdited ? null : (
              <Link {...link} tone={isEdited ? "bad" : "accent"} isDashed={isEdited} width={2.5} />
            )}
            <Control
              label={`${isEdited ? "Undo the edit of" : "Edit"} entry ${entry.number}`}
              onPress={() => setEditedHash(isEdited ? null : entry.hash)}
            >
              <Entry entry={(isEdited && copy) || entry} {...{ width, isEdited }} />
            </Control>
            {isEdited ? (
              <Badge at={{ x: width + gap / 2, y: (HASH_Y + PREVIOUS_Y) / 2 }} sign="cross" />
            ) : null}
          </g>
        );
      })}
      <g aria-live="polite" data-hint={copy === undefined}>
        <Label
          at={{ x: 0, y: HEIGHT + 36 }}
          anchor="start"
          size={isNarrow ? 11 : 13}
          tone={copy ? "bad" : "neutral"}
          isBold={copy !== undefined}
        >
          {original && copy
            ? `#${copy.number} was edited, so the chain breaks: ${short(copy.hash)} ≠ ${short(original.hash)}`
            : "Click an entry to edit it in a copy of the log."}
        </Label>
      </g>
    </g>
  );
}
