/** The button that compares all protocols, and its results. */
import { type ReactNode, useMemo } from "react";
import { useStore } from "zustand";
import type { ComparisonRow } from "#analysis/variants/protocol-comparison.ts";
import { Card } from "../../../../parts/page.tsx";
import { type Column, Table } from "../../../../parts/table.tsx";
import { Button } from "../../../../parts/widgets/button.tsx";
import { formatDuration } from "../../../../parts/widgets/format.ts";
import { useRun, useRunState } from "../../../../state/hooks.ts";
import type { CoordinationData } from "../../view/proposals/assigns.ts";
import { batch, compareProtocols, subjectStore } from "./comparison-store.ts";
import { setupKey } from "./current-run.ts";
import { PROTOCOL_TEXT, scoreLabel, scoreText } from "./protocol-text.ts";

function columnsFor(metric: CoordinationData["metric"]): readonly Column<ComparisonRow>[] {
  return [
    { title: "Protocol", value: ({ protocol }) => PROTOCOL_TEXT[protocol].name },
    {
      title: "Decision time",
      value: ({ decisionMs }) => decisionMs,
      render: ({ decisionMs }) => formatDuration(decisionMs === null ? null : 1_000 * decisionMs),
      numeric: true,
      widthPx: 124,
    },
    { title: "Messages", value: ({ messages }) => messages, numeric: true, widthPx: 100 },
    {
      title: scoreLabel(metric),
      value: ({ accuracy }) => accuracy,
      render: ({ accuracy }) => scoreText(metric, accuracy),
      numeric: true,
      widthPx: 160,
    },
    { title: "Fan-in", value: ({ fanIn }) => fanIn, numeric: true, widthPx: 80 },
    { title: "Decided", value: ({ decided }) => decided, numeric: true, widthPx: 90 },
    { title: "Accepted", value: ({ accepted }) => accepted, numeric: true, widthPx: 96 },
    { title: "Timed out", value: ({ expired }) => expired, numeric: true, widthPx: 100 },
    {
      title: "Invariants",
      value: ({ violation }) => (violation === null ? "hold" : `${violation} violated`),
    },
  ];
}

/** Whether the comparison is of the run that is open. */
export function useIsMeasured({ inputs }: CoordinationData): boolean {
  const subject = useStore(subjectStore, (state) => state.subject);
  const setup = useRun((run) => setupKey(run, inputs, subject?.seconds ?? 0));
  const hasOwnCode = useRunState(({ code }) => code !== undefined);
  return subject !== null && subject.setup === setup && !hasOwnCode;
}

export function CompareButton({
  data,
  only,
}: {
  readonly data: CoordinationData;
  readonly only?: CoordinationData["protocols"];
}): ReactNode {
  const isMeasured = useIsMeasured(data);
  const isRunning = useStore(batch.store, (state) => state.isRunning) && isMeasured;
  const hasOwnCode = useRunState(({ code }) => code !== undefined);
  return (
    <Button
      variant={isRunning || only ? "plain" : "primary"}
      disabled={hasOwnCode}
      hint={
        hasOwnCode
          ? "Pool workers do not run your own code"
          : "Repeats this run, with your inputs, under each protocol"
      }
      onPress={() => (isRunning ? batch.stop() : void compareProtocols(data, only ?? data.protocols))}
    >
      {isRunning ? "Stop comparing" : `Compare ${only ? "these" : "all"} protocols`}
    </Button>
  );
}

export function ComparisonCard({ data }: { readonly data: CoordinationData }): ReactNode {
  const { subject } = useStore(subjectStore);
  const { results, isRunning, problem } = useStore(batch.store);
  const rows = data.protocols.flatMap((protocol) => results[protocol] ?? []);
  const isMeasured = useIsMeasured(data);
  const metric = subject?.metric ?? "accuracy";
  const columns = useMemo(() => columnsFor(metric), [metric]);
  if (subject === null || !isMeasured) return null;
  return (
    <Card
      title="Protocols compared"
      hint={subject.text}
      action={<span role="status">{`${rows.length} of ${subject.protocols.length} runs done`}</span>}
    >
      <Table
        label="Protocols compared"
        columns={columns}
        rows={rows}
        rowId={({ protocol }) => protocol}
        empty={isRunning ? "Running…" : "No run has finished."}
      />
      <p className="hint">
        Time, messages and fan-in (the most messages to one participant) are medians per decision. Raft's own
        messages are not counted: a majority vote takes one log entry per vote, the others one per decision.
      </p>
      {problem === null ? null : <p role="alert">{problem}</p>}
    </Card>
  );
}
