/** One node of the topology: a box with its name, role and election timer, and its processes inside. */
import { memo, type ReactNode } from "react";
import type { StageNode } from "../../../../host/assigns/views.ts";
import { Ring } from "../../../../web/picture/gauges.tsx";
import { type Point, translate } from "../../../../web/picture/geometry.ts";
import { Badge, Box, type Fill, Label } from "../../../../web/picture/shapes.tsx";
import type { Tone } from "../../../../web/picture/tone.ts";
import { type EntityState, entityProps } from "./entity.ts";
import type { Size } from "./layout.ts";
import { HEADER_HEIGHT, hasRoomForProcesses } from "./process-layout.ts";
import { Processes } from "./processes.tsx";
import { CHARACTER_WIDTH, nodeWords, progressWords, roleWord } from "./words.ts";

interface NodeBoxProps extends EntityState {
  readonly node: StageNode;
  readonly centre: Point;
  readonly box: Size;
  readonly hasConsensus: boolean;
  /** The letter of its side of a partition. */
  readonly side: string | null;
}

function lookOf({ status, role }: StageNode): readonly [Tone, Fill] {
  if (status === "down") return ["bad", "down"];
  if (status === "paused") return ["warning", "tint"];
  if (role === "leader") return ["accent", "tint"];
  return role === "candidate" ? ["vote", "tint"] : ["neutral", "plain"];
}

const ORIGIN: Point = { x: 0, y: 0 };

/** `selection` and `tabStop` are null unless they are this node or one of its processes. */
export const NodeBox = memo(function NodeBox(props: NodeBoxProps): ReactNode {
  const { node, centre, box, hasConsensus, side, selection, tabStop } = props;
  const { id, status, processes, processCount } = node;
  const [tone, fill] = lookOf(node);
  const isRoomy = hasRoomForProcesses(box);
  const sign = status === "down" ? "cross" : "pause";
  return (
    <g data-node={id} transform={translate({ x: centre.x - box.width / 2, y: centre.y - box.height / 2 })}>
      <g {...entityProps(id, nodeWords(node, side, hasConsensus), props)}>
        <Box at={ORIGIN} {...box} radius={Math.min(10, box.height / 2)} {...{ tone, fill }}>
          {isRoomy ? <Header {...props} /> : <Name {...props} />}
          {status === "up" ? null : isRoomy && status === "down" ? (
            <Badge
              at={{ x: box.width / 2, y: (box.height + HEADER_HEIGHT) / 2 - 3 }}
              sign={sign}
              radius={12}
            />
          ) : (
            <Badge at={{ x: box.width - 2, y: 2 }} sign={sign} radius={Math.min(9, box.height / 3)} />
          )}
        </Box>
      </g>
      <Processes node={id} {...{ processes, processCount, box, selection, tabStop }} />
    </g>
  );
});

const TIMER_WIDTH = 24;

function Header({ node, box, hasConsensus }: NodeBoxProps): ReactNode {
  const { id, label = id, electionShare } = node;
  const [role, progress, y] = [
    roleWord(node, hasConsensus),
    progressWords(node, hasConsensus),
    HEADER_HEIGHT / 2 + 1,
  ];
  const right = box.width - 8 - (electionShare === null ? 0 : TIMER_WIDTH);
  const room = (right - 8) / CHARACTER_WIDTH - label.length - 1;
  const detail = [progress, progress.split(" · ")[0] ?? ""].find(
    (text) => role.length + text.length + 2 <= room,
  );
  const isProminent = node.status !== "up" || node.role === "leader" || node.role === "candidate";
  return (
    <>
      <Label at={{ x: 8, y }} anchor="start">
        <tspan fontWeight={700}>{label}</tspan>{" "}
        <tspan fontWeight={isProminent ? 700 : undefined}>{role.length <= room ? role : ""}</tspan>
      </Label>{" "}
      {detail === undefined ? null : (
        <Label at={{ x: right, y }} anchor="end" size={12}>
          {detail}
        </Label>
      )}
      {electionShare === null ? null : (
        <Ring
          at={{ x: box.width - 16, y }}
          radius={6}
          share={1 - electionShare}
          tone={node.role === "candidate" ? "vote" : "quiet"}
        />
      )}
    </>
  );
}

/** In a large cluster a box holds only the name, and at last not even that. */
function Name({ node, box, hasConsensus }: NodeBoxProps): ReactNode {
  const { id, label = id } = node;
  const size = Math.min(13, box.height - 3, (box.width - 4) / (0.62 * label.length));
  const role = roleWord(node, hasConsensus);
  const hasRole = role !== "" && box.height >= 32 && 5.6 * role.length <= box.width;
  const [x, y] = [box.width / 2, box.height / 2];
  return size < 8 ? null : (
    <>
      <Label at={{ x, y: hasRole ? y - 7 : y }} size={size} isBold>
        {label}
      </Label>{" "}
      {hasRole ? (
        <Label at={{ x, y: y + 7 }} size={10}>
          {role}
        </Label>
      ) : null}
    </>
  );
}
