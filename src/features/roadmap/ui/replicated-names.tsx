/** Under the replicated backend: on which node each node's registry finds each agent. */
import type { ReactNode } from "react";
import { Card } from "../../../web/parts/page.tsx";
import { Picture } from "../../../web/picture/picture.tsx";
import { Box, Label } from "../../../web/picture/shapes.tsx";
import { counted } from "../../../web/widgets/words.ts";
import type { RegistryData } from "../view/assigns.ts";

const ROW_HEIGHT = 30;
const LEGEND_HEIGHT = 44;
const LEFT = 64;
const COLUMN_WIDTH_MIN = 28;

export function ReplicatedNames({ replicas }: Pick<RegistryData, "replicas">): ReactNode {
  if (replicas.length === 0) return null;
  const agents = [...new Set(replicas.flatMap(({ homes }) => Object.keys(homes)))].sort();
  const disputed = agents.filter((agent) =>
    replicas.some(({ homes }) => homes[agent] !== replicas[0]?.homes[agent]),
  );
  const text =
    disputed.length === 0
      ? `The replicas agree on ${counted(agents.length, "name")}`
      : `The replicas disagree on ${disputed.length} of ${counted(agents.length, "name")}`;
  const height = ROW_HEIGHT * (replicas.length + 1);
  return (
    <Card title="Where each node finds each agent" hint={text}>
      <div style={{ display: "grid", height: height + LEGEND_HEIGHT }}>
        <Picture
          label="Replicated names"
          description={`${text}${disputed.length === 0 ? "" : `: ${disputed.join(", ")}`}.`}
          legend={[
            {
              mark: null,
              text: "A cell names the agent's node; ? is not found. Amber: the replicas disagree.",
            },
          ]}
          wide={{ width: 960, height }}
          narrow={{ width: 360, height }}
          playing={false}
          drawTimeUs={() => 0}
        >
          {({ width }) => <NameGrid {...{ replicas, agents, disputed, width }} />}
        </Picture>
      </div>
    </Card>
  );
}

interface NameGridProps extends Pick<RegistryData, "replicas"> {
  readonly agents: readonly string[];
  readonly disputed: readonly string[];
  readonly width: number;
}

/** Where not all names fit, the disputed ones are shown first. */
function NameGrid({ replicas, agents, disputed, width }: NameGridProps): ReactNode {
  const fitting = Math.floor((width - LEFT) / COLUMN_WIDTH_MIN);
  const shown = [...new Set([...disputed, ...agents])].slice(0, fitting).sort();
  const pitch = Math.min(96, (width - LEFT) / shown.length);
  return (
    <>
      {shown.map((agent, column) => (
        <Label key={agent} at={{ x: LEFT + pitch * (column + 0.5), y: ROW_HEIGHT / 2 }} size={12}>
          {pitch > 70 ? agent : agent.replace("agent_", "")}
        </Label>
      ))}
      {replicas.map(({ node, homes }, row) => (
        <g key={node} transform={`translate(0 ${ROW_HEIGHT * (row + 1)})`}>
          <Label
            at={{ x: 2, y: ROW_HEIGHT / 2 - 2 }}
            anchor="start"
            size={12}
            isBold
          >{`${node} finds`}</Label>
          {shown.map((agent, column) => (
            <Box
              key={agent}
              at={{ x: LEFT + pitch * column + 1, y: 0 }}
              width={pitch - 2}
              height={ROW_HEIGHT - 4}
              radius={4}
              tone={disputed.includes(agent) ? "warning" : "quiet"}
              fill={disputed.includes(agent) ? "tint" : "plain"}
            >
              <Label at={{ x: pitch / 2 - 1, y: ROW_HEIGHT / 2 - 2 }} size={12}>
                {homes[agent] ?? "?"}
              </Label>
            </Box>
          ))}
        </g>
      ))}
    </>
  );
}
