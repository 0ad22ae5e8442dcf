/** The live trial that comes before a vote: which nodes run which values. */
import type { ReactNode } from "react";
import { verdictLabel } from "../../../../../analysis/tuning/wording.ts";
import { listed, nodeName } from "../../../../../engine/base/index.ts";
import { Box, Label } from "../../../../../web/picture/shapes.tsx";
import type { Activity } from "../../../view/proposals/assigns.ts";
import { valuesText } from "../activity-text.ts";
import { fitted, MARGIN, type SceneProps } from "./parts.tsx";

export function TrialScene({ canvas, data, trials }: SceneProps & Pick<Activity, "trials">): ReactNode {
  const { verdict = null, changes = [] } = trials[0] ?? {};
  const rows = [
    ...trials.map((one) => [
      `Candidate, on ${listed(one.leased.map(nodeName))}`,
      valuesText(data, one.changes),
    ]),
    ["Compared with", valuesText(data, changes, "baseValue")],
  ];
  const [x, width] = [canvas.width / 2, Math.min(560, canvas.width - 2 * MARGIN)];
  const pitch = Math.min(100, (canvas.height - 70) / rows.length);
  return (
    <>
      <Label at={{ x, y: 14 }} size={canvas.isNarrow ? 15 : 19} isBold>
        {verdict === null
          ? "A trial is running"
          : `Last trial: ${verdictLabel(verdict, "search").toLowerCase()}`}
      </Label>
      <Label at={{ x, y: 38 }} tone="neutral">
        The agents vote once a candidate does better
      </Label>
      {rows.map(([where, values = ""], at) => (
        <Box
          key={where}
          at={{ x: x - width / 2, y: 66 + at * pitch }}
          width={width}
          height={pitch - 8}
          tone={at < trials.length ? "accent" : "neutral"}
          fill="pale"
        >
          <Label at={{ x: width / 2, y: pitch / 2 - 15 }}>{where}</Label>
          <Label at={{ x: width / 2, y: pitch / 2 + 6 }} size={15} isBold>
            {fitted(values, width, 15)}
          </Label>
        </Box>
      ))}
    </>
  );
}
