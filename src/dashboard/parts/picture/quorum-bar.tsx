/** One cell for each Raft voter, filled from the left, with a line at the majority. It is 64 units high. */
import type { ReactNode } from "react";
import { pluralize } from "#beam/base/index.ts";
import { type Point, translate } from "./geometry.ts";
import { Link } from "./links.tsx";
import { Badge, Box, Label } from "./shapes.tsx";

export interface VoterCount {
  readonly voters: number;
  /** The most that one of them reaches, itself included. */
  readonly reached: number;
  readonly hasQuorum: boolean;
}

export function QuorumBar(props: VoterCount & { readonly at: Point; readonly width: number }): ReactNode {
  const { at, width, voters, reached, hasQuorum } = props;
  const needed = Math.floor(voters / 2) + 1;
  const step = (width + 4) / voters;
  const lineX = needed * step - 2;
  const cells = Array.from({ length: voters }, (_, index) => index);
  return (
    <g transform={translate(at)}>
      <Badge at={{ x: 9, y: 9 }} sign={hasQuorum ? "tick" : "cross"} />
      <Label at={{ x: 24, y: 9 }} anchor="start" isBold tone={hasQuorum ? undefined : "bad"}>
        {`${hasQuorum ? "Quorum" : "No quorum"}: ${reached} of ${pluralize(voters, "voter")}`}
      </Label>
      {cells.map((index) => (
        <Box
          key={index}
          at={{ x: index * step, y: 26 }}
          width={step - 4}
          height={18}
          radius={4}
          tone={index < reached ? "accent" : index < needed ? "bad" : "warning"}
          fill={index < reached ? "solid" : "dashed"}
        />
      ))}
      <Link from={{ x: lineX, y: 22 }} to={{ x: lineX, y: 62 }} tone="neutral" width={2} />
      <Label at={{ x: lineX - 6, y: 56 }} anchor="end" size={12} tone="neutral">
        {`${needed} needed to commit`}
      </Label>
    </g>
  );
}
