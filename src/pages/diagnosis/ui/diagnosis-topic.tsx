/** The picture of a project's diagnosis, with its outcome and the button that crashes a process in the live run. */

import type { ReactNode } from "react";
import type { Diagnosis, Progress } from "../../../elixir/diagnosis/report.ts";
import type { TopicOf } from "../../../web/picture/contract.ts";
import { Gauge } from "../../../web/picture/gauges.tsx";
import { Link } from "../../../web/picture/links.tsx";
import { type Canvas, type LegendEntry, Picture } from "../../../web/picture/picture.tsx";
import { Message } from "../../../web/picture/queue.tsx";
import { Badge, Box, Label, NodeShape } from "../../../web/picture/shapes.tsx";
import { counted } from "../../../web/widgets/words.ts";
import { CRASH_LABEL, crashAction, isInLiveRun, type OpenMoment } from "./crash-action.ts";
import { type Crash, crashOf, type Report, reportOf } from "./report.ts";
import { LeakPanel, LOOSE_RADIUS, looseRows, UnsupervisedPanel } from "./side-panels.tsx";
import { TREE_HEIGHT, TreePanel, treeGeometry } from "./tree-panel.tsx";
import { crashOutcome, placeText, reportOutcome } from "./wording.ts";

const FRAME = {
  label: "Diagnosis",
  wide: { width: 900, height: TREE_HEIGHT },
  narrow: { width: 360, height: 800 },
};
const ORIGIN = { x: 0, y: 0 };

const LEGEND: readonly LegendEntry[] = [
  { mark: <Box at={{ x: -9, y: -6 }} width={18} height={12} radius={3} />, text: "supervisor" },
  { mark: <NodeShape at={ORIGIN} radius={8} tone="accent" fill="tint" />, text: "supervised process" },
  { mark: <NodeShape at={ORIGIN} radius={8} tone="bad" fill="dashed" />, text: "no supervisor" },
  {
    mark: <path className="picture-link" data-tone="quiet" strokeDasharray="2 3" d="M-10 0h20" />,
    text: "started by",
  },
  { mark: <Message tone="bad" />, text: "waiting calls" },
  { mark: <Badge at={ORIGIN} sign="alert" />, text: "noticed the crash" },
];

function describe({ tree, hot, unsupervised, leaks }: Report): string {
  const [server, leak] = [hot, leaks[0]];
  const places = unsupervised.slice(0, 3).map(placeText).join(", ");
  return [
    `The supervision tree has ${counted(tree.length, "process", "processes")}.`,
    server && `Up to ${counted(server.queueMax, "call")} wait for ${server.name}.`,
    places && `Processes without a supervisor start at ${places}.`,
    leak && `The ${leak.what} ${leak.label} outlives the test “${leak.test}”.`,
  ]
    .filter(Boolean)
    .join(" ");
}

interface FindingsProps {
  readonly report: Report;
  readonly crashes: readonly Crash[];
  readonly canvas: Canvas;
}

function Findings({ report, crashes, canvas: { isNarrow, width } }: FindingsProps): ReactNode {
  const treeWidth = isNarrow ? width : 450;
  const geometry = treeGeometry(report, crashes, treeWidth);
  const rows = looseRows(report, crashes, isNarrow ? 68 : 98);
  const loose = isNarrow ? { x: 4, y: TREE_HEIGHT + 4 } : { x: treeWidth + 20, y: 0 };
  const leak = isNarrow ? { x: 4, y: loose.y + (rows.at(-1)?.at.y ?? 10) + 54 } : { x: 734, y: 0 };
  // From under each starter, along the edge of the tree, to what it has started.
  const origins = rows.flatMap(({ process, at }) => {
    const from = geometry.below(process.observed?.startedBy.name);
    if (from === undefined) return [];
    const [x, y] = [treeWidth + 8, from.y + 10];
    return [`M${from.x} ${from.y}V${y}H${x}`, `M${x} ${y}V${at.y}H${loose.x + at.x - LOOSE_RADIUS}`];
  });
  return (
    <>
      <TreePanel {...{ report, crashes, geometry }} width={treeWidth}>
        {!isNarrow && (
          <path
            className="picture-link"
            data-tone="quiet"
            strokeDasharray="2 3"
            d={[...new Set(origins)].join("")}
          />
        )}
      </TreePanel>
      <UnsupervisedPanel at={loose} width={isNarrow ? width - 8 : 248} {...{ report, rows }} />
      {!isNarrow && (
        <Link from={{ x: leak.x - 12, y: 6 }} to={{ x: leak.x - 12, y: TREE_HEIGHT - 6 }} width={0.5} />
      )}
      <LeakPanel at={leak} width={width - leak.x - 4} report={report} isLow={isNarrow} />
    </>
  );
}

/** With `awaitsTests`, the diagnosis has only the application's findings. */
export function topicOfDiagnosis(
  diagnosis: Diagnosis,
  open?: OpenMoment,
  awaitsTests = false,
): TopicOf<"diagnosis"> {
  const report = reportOf(diagnosis, awaitsTests);
  return (input) => {
    const { assigns, playing, drawTimeUs } = input;
    const crashes = assigns.killed.map((killed) => crashOf(killed, report, (one) => isInLiveRun(one, input)));
    const last = crashes.at(-1);
    return {
      outcome: last === undefined ? reportOutcome(report) : crashOutcome(last, report),
      action: crashAction(report, last, input, open),
      picture: (
        <Picture {...FRAME} {...{ playing, drawTimeUs }} legend={LEGEND} description={describe(report)}>
          {(canvas) => <Findings {...{ report, crashes, canvas }} />}
        </Picture>
      ),
    };
  };
}

export function topicOfProgress({ phase, done, total }: Progress): TopicOf<"diagnosis"> {
  const text = total > 1 ? `${phase}: ${done} of ${total}` : phase;
  return ({ playing, drawTimeUs }) => ({
    outcome: { tone: "pending", text: "Diagnosing the project…", isSteady: true },
    action: { label: CRASH_LABEL, onPress: undefined },
    picture: (
      <Picture {...FRAME} {...{ playing, drawTimeUs }} description={text}>
        {({ width }) => (
          <>
            <Gauge at={{ x: width / 2 - 150, y: 110 }} width={300} share={done / total} />
            <Label at={{ x: width / 2, y: 140 }} tone="neutral">
              {text}
            </Label>
          </>
        )}
      </Picture>
    ),
  });
}
