/** The 2PC locks page: who coordinates, who is prepared and locked, and the sales beside those of consensus. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import { onEllipse, type Point } from "../../../../web/picture/geometry.ts";
import { Link } from "../../../../web/picture/links.tsx";
import { type Canvas, Picture } from "../../../../web/picture/picture.tsx";
import { Badge, Box, Label } from "../../../../web/picture/shapes.tsx";
import { Topic, type TopicOutcome } from "../../../../web/picture/topic.tsx";
import { listed } from "../../../../web/widgets/words.ts";
import type { CommitAssigns } from "../view/replica-views.ts";
import { NoSales } from "./no-sales.tsx";

const LOOKS = {
  down: { tone: "bad", fill: "down", lines: ["crashed", ""] },
  idle: { tone: "neutral", fill: "plain", lines: ["idle", "no lock"] },
  collecting: { tone: "vote", fill: "tint", lines: ["coordinator", "awaits the votes"] },
  committed: { tone: "vote", fill: "tint", lines: ["coordinator", "decided: commit"] },
  prepared: { tone: "accent", fill: "tint", lines: ["voted yes", "locked"] },
  blocked: { tone: "warning", fill: "tint", lines: ["in doubt", "locked"] },
} as const;

const COMPARED = [
  ["two_phase_commit", "2PC"],
  ["raft_log", "Raft"],
] as const;

export function PageComponent({
  assigns: data,
  act,
  playing,
  drawTimeUs,
}: PageProps<"two-phase-commit">): ReactNode {
  if (Object.keys(data.protocols).length === 0) return <NoSales />;
  const { names, replicas } = data;
  const outcome = outcomeOf(data);
  const down = names.find((_, node) => replicas[node]?.phase === "down");
  const target = names[replicas.find(({ phase }) => phase === "prepared")?.coordinator ?? 0] ?? "";
  const action =
    down === undefined
      ? { label: "Crash a coordinator", onPress: () => act({ kind: "crash_node", target }) }
      : { label: `Restart ${down}`, onPress: () => act({ kind: "restart_node", target: down }) };
  return (
    <Page label="2PC locks">
      <Topic {...{ outcome, action }}>
        <Picture
          label="Coordinator and participants"
          description={outcome.text}
          wide={{ width: 720, height: 440 }}
          {...{ playing, drawTimeUs }}
        >
          {(canvas) => (
            <>
              <Replicas {...{ data, canvas }} />
              <Sold {...{ data, canvas }} />
            </>
          )}
        </Picture>
      </Topic>
    </Page>
  );
}

/** Whether it has voted yes to a coordinator that it cannot ask for the decision. */
function isBlocked({ replicas, cuts }: CommitAssigns, node: number): boolean {
  const { phase, coordinator = null } = replicas[node] ?? {};
  if (phase !== "prepared" || coordinator === null) return false;
  return replicas[coordinator]?.phase === "down" || cuts[node]?.includes(coordinator) === true;
}

function outcomeOf(data: CommitAssigns): TopicOutcome {
  const { names, replicas, cuts } = data;
  const blocked = names.filter((_, node) => isBlocked(data, node));
  if (blocked.length > 0)
    return {
      tone: "bad",
      text: `${listed(blocked)} voted yes and cannot reach the coordinator, so the seats stay locked.`,
    };
  if (replicas.some(({ phase }) => phase === "down") || cuts.some((cut) => cut.length > 0))
    return { tone: "warning", text: "Not every replica can vote, so every transaction aborts." };
  return {
    tone: "neutral",
    text: "The box office that has a customer coordinates the sale, and needs a yes from all the others.",
  };
}

interface PartProps {
  readonly data: CommitAssigns;
  readonly canvas: Canvas;
}

const BARS_HEIGHT = 84;

function Replicas({ data, canvas: { width, height, isNarrow } }: PartProps): ReactNode {
  const { names, replicas } = data;
  const size = { x: isNarrow ? 110 : 140, y: 68 };
  const radii = { x: Math.min(250, (width - size.x) / 1.94), y: (height - BARS_HEIGHT - size.y - 16) / 1.81 };
  const at = (node: number): Point =>
    onEllipse({ x: width / 2, y: radii.y + size.y / 2 + 4 }, radii, node, names.length);
  return (
    <>
      {replicas.map(({ phase, coordinator }, node) =>
        phase === "prepared" && coordinator !== null ? (
          <Link
            key={names[node]}
            from={at(node)}
            to={at(coordinator)}
            tone={isBlocked(data, node) ? "bad" : "accent"}
            isBroken={isBlocked(data, node)}
          />
        ) : null,
      )}
      {replicas.map(({ phase }, node) => {
        const { lines, ...look } = LOOKS[isBlocked(data, node) ? "blocked" : phase];
        const { x, y } = at(node);
        return (
          <Box
            key={names[node]}
            at={{ x: x - size.x / 2, y: y - size.y / 2 }}
            width={size.x}
            height={size.y}
            {...look}
          >
            <Label at={{ x: size.x / 2, y: 15 }} size={15} isBold>
              {names[node]}
            </Label>
            <Label at={{ x: size.x / 2, y: 35 }}>{lines[0]}</Label>
            <Label at={{ x: size.x / 2, y: 53 }}>{lines[1]}</Label>
            {isBlocked(data, node) ? <Badge at={{ x: size.x - 14, y: 14 }} sign="pause" /> : null}
          </Box>
        );
      })}
    </>
  );
}

function Sold({ data: { protocols }, canvas: { width, height } }: PartProps): ReactNode {
  const rows = COMPARED.map(([id, name]) => ({
    name,
    sold: protocols[id]?.sold ?? 0,
    left: protocols[id]?.left ?? 0,
  }));
  const unit = (width - 200) / Math.max(120, ...rows.map(({ sold, left }) => sold + left));
  return rows.map(({ name, sold, left }, row) => {
    const y = height - BARS_HEIGHT + 16 + 34 * row;
    return (
      <g key={name}>
        <Label at={{ x: 4, y: y + 11 }} anchor="start" isBold>
          {name}
        </Label>
        <Box at={{ x: 42, y }} width={unit * sold} height={22} radius={2} tone="accent" fill="solid" />
        <Box
          at={{ x: 42 + unit * sold, y }}
          width={unit * left}
          height={22}
          radius={2}
          tone="warning"
          fill="tint"
        />
        <Label
          at={{ x: 48 + unit * (sold + left), y: y + 11 }}
          anchor="start"
        >{`${sold} sold, ${left} timed out`}</Label>
      </g>
    );
  });
}
