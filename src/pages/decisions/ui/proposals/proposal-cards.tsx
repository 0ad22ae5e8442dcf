/** The messages of one proposal, how it was decided, and the choice among the proposals. */

import { type ReactNode, useMemo } from "react";
import { formatSeconds } from "../../../../analysis/figures/numbers.ts";
import { pluralize } from "../../../../engine/base/index.ts";
import { Card } from "../../../../web/parts/page.tsx";
import { type Column, Table } from "../../../../web/parts/table.tsx";
import { TimedSequence } from "../../../../web/parts/timed-sequence.tsx";
import { Button } from "../../../../web/widgets/button.tsx";
import { formatDuration } from "../../../../web/widgets/format.ts";
import type {
  CoordinationData,
  Explanation,
  ProposalRow,
  ShownProposal,
  TrialRow,
} from "../../view/proposals/assigns.ts";

/** Narrow, so that a phone has room for the reason beside them. */
const WIDTHS_PX: Readonly<Record<string, number>> = { Agent: 92, Vote: 104, Interest: 120 };

function wrapped(text: string | undefined): ReactNode {
  return <span className="decisions-cell">{text}</span>;
}

const PROPOSAL_COLUMNS: readonly Column<ProposalRow>[] = [
  { title: "No.", value: ({ number }) => number, numeric: true, widthPx: 56 },
  { title: "Change", value: ({ change }) => change, render: ({ change }) => wrapped(change) },
  { title: "Outcome", value: ({ outcome }) => outcome, widthPx: 112 },
  {
    title: "Time",
    value: ({ durationUs }) => durationUs,
    render: ({ durationUs }) => formatDuration(durationUs),
    numeric: true,
    widthPx: 76,
  },
  { title: "Messages", value: ({ messages }) => messages, numeric: true, widthPx: 92 },
];

/** The first two fit a phone. */
const TRIAL_COLUMNS: readonly Column<TrialRow>[] = [
  { title: "Change", value: ({ values }) => values, render: ({ values }) => wrapped(values), widthPx: 216 },
  {
    title: "Verdict",
    value: ({ verdict }) => verdict,
    render: ({ verdict }) => wrapped(verdict),
    widthPx: 104,
  },
  { title: "Pooled result", value: ({ result }) => result, render: ({ result }) => wrapped(result) },
  { title: "Purpose", value: ({ purpose }) => purpose, widthPx: 92 },
  { title: "Runs on", value: ({ where }) => where, render: ({ where }) => wrapped(where), widthPx: 92 },
  {
    title: "Started",
    value: ({ startedUs }) => startedUs,
    render: ({ startedUs }) => (startedUs === null ? "–" : formatSeconds(startedUs / 1e6)),
    numeric: true,
    widthPx: 84,
  },
  { title: "No.", value: ({ number }) => number, numeric: true, widthPx: 64 },
];

export function TrialsCard({ trials }: Pick<CoordinationData, "trials">): ReactNode {
  const count = trials[0]?.number ?? 0;
  const kept = count > trials.length ? `, the newest ${trials.length} listed` : "";
  const metricNotes = new Set(trials.flatMap(({ metricNote }) => metricNote ?? []));
  return (
    <Card title="Trials" hint={`${count} so far${kept}. Each compares new values with the current ones`}>
      <Table
        label="Trials"
        columns={TRIAL_COLUMNS}
        rows={trials}
        rowId={({ number }) => String(number)}
        visibleRowsMax={8}
        empty="No trials yet."
      />
      {Array.from(metricNotes, (note) => (
        <p key={note} className="hint">
          {note}
        </p>
      ))}
      <p className="hint">
        These are the team's trials; the Variables tab also has those that an agent ran alone. “No gain”: any
        gain is too small to matter. “Not enough”: the gain repaired nothing, or may be noise. “Needs more
        data”: the trial ended before it could tell. “Stale”: a value that it depends on has changed.
        “Conditions changed”: the load or the cluster has. “Suspect”: a metric worsened during a probation, so
        a holdback gives a few nodes the old value again, to see whether the change is the cause. The margin
        is that of 95% confidence.
      </p>
    </Card>
  );
}

export function SequenceCard({
  shown,
  onCancel,
}: {
  readonly shown: ShownProposal;
  readonly onCancel: () => void;
}): ReactNode {
  const { number, lanes, hiddenLanes, arrows, phases, messages, state } = shown;
  const action = (
    <Button disabled={state !== "open"} onPress={onCancel}>
      Cancel proposal
    </Button>
  );
  return (
    <Card title={`Messages of proposal ${number}`} hint={`${messages} in all`} action={action}>
      <TimedSequence
        label={`Proposal ${number}`}
        lanes={lanes}
        messages={arrows ?? []}
        phases={phases}
        empty={
          arrows === null
            ? `${messages} messages are too many to draw.`
            : "No message of this proposal is traced. Those of the newest 20 are kept."
        }
      />
      {hiddenLanes === 0 ? null : (
        <p className="hint">{`${pluralize(hiddenLanes, "more agent is", "more agents are")} not drawn.`}</p>
      )}
    </Card>
  );
}

export function ExplanationCard({
  explanation: { text, columns, rows, legend },
}: {
  readonly explanation: Explanation;
}): ReactNode {
  const titles = columns.join("\n");
  const cells = useMemo(
    () =>
      titles.split("\n").map(
        (title, at): Column<readonly string[]> => ({
          title,
          value: (row) => row[at] ?? null,
          render: (row) => wrapped(row[at]),
          ...(title in WIDTHS_PX && { widthPx: WIDTHS_PX[title] }),
        }),
      ),
    [titles],
  );
  return (
    <Card title="How it was decided">
      <p className="hint">{text}</p>
      <Table
        key={titles}
        label="Details of the decision"
        columns={cells}
        rows={rows}
        rowId={([first = ""]) => first}
        visibleRowsMax={10}
        empty="Nobody has answered."
      />
      {legend === undefined ? null : <p className="hint">{legend}</p>}
    </Card>
  );
}

interface ChoiceProps {
  readonly data: CoordinationData;
  readonly onShow: (id: string) => void;
}

const NEWEST_OFFERED = 20;

/** The newest proposals, newest first. `held` is the one that stays in view, if any. */
export function ProposalPicker({
  data: { proposals, highlights },
  held,
  onShow,
}: ChoiceProps & { readonly held: string | undefined }): ReactNode {
  return (
    <select
      className="decisions-picker"
      aria-label="Proposal"
      value={held ?? "newest"}
      onChange={({ target }) => onShow(target.value)}
    >
      <option value="newest">Most relevant vote</option>
      {proposals
        .filter(({ id }, at) => at < NEWEST_OFFERED || id === held)
        .map(({ id, number, change, outcome }) => {
          const note = highlights.find((one) => one.number === number)?.text;
          return (
            <option
              key={id}
              value={id}
            >{`#${number} ${change}: ${outcome.toLowerCase()}${note ? `, ${note}` : ""}`}</option>
          );
        })}
    </select>
  );
}

export function ProposalsCard({ data, onShow }: ChoiceProps): ReactNode {
  return (
    <Card title="Recent proposals" hint="Select one to see its vote and its messages">
      <Table
        label="Recent proposals"
        columns={PROPOSAL_COLUMNS}
        rows={data.proposals}
        rowId={({ id }) => id}
        selected={data.shown?.id ?? null}
        onSelect={({ id }) => onShow(id)}
        visibleRowsMax={10}
        empty="No proposals yet."
      />
      <p className="hint">Time counts from when the proposal enters the Raft log until it is decided.</p>
    </Card>
  );
}
