/** The path that lookups really take on each node, beside the backend that the node is configured to use. */

import type { ReactNode } from "react";
import type { TopicInput, TopicOutcome, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { Panel, type Verdict } from "#dashboard/parts/picture/panel.tsx";
import { type Canvas, Picture } from "#dashboard/parts/picture/picture.tsx";
import {
  CallPath,
  READ_PATH_HEIGHT,
  READ_PATH_LEGEND,
  TablePath,
} from "#dashboard/parts/picture/read-paths.tsx";
import { Label } from "#dashboard/parts/picture/shapes.tsx";
import { formatDuration } from "#dashboard/parts/widgets/format.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { UnusedSettingParameters } from "../scenarios/unused-setting.ts";
import type { LookupNode } from "../view/names-view.ts";

const STEP = READ_PATH_HEIGHT + 5;
const NOTES = { ets: "a table in memory that all can read at once", server: "one call at a time" } as const;

const usesTable = ({ direct }: LookupNode): boolean => direct > 0;
const ignoresSetting = ({ isSetToEts, isHeeded }: LookupNode): boolean => isSetToEts && !isHeeded;

function verdictOf(node: LookupNode): Verdict {
  if (node.isDown) return { text: "down", tone: "bad" };
  if (usesTable(node)) return { text: "no wait", tone: "good" };
  if (node.tookUs === null) return { text: "no lookup yet", tone: "neutral" };
  return {
    text: `a lookup takes ${formatDuration(node.tookUs)}`,
    tone: ignoresSetting(node) ? "bad" : "neutral",
  };
}

function noteOf(node: LookupNode): Verdict {
  if (ignoresSetting(node))
    return { text: `its code ignores the setting: ${counted(node.direct, "lookup")} from ETS`, tone: "bad" };
  if (usesTable(node))
    return {
      text: `${counted(node.direct, "lookup")} from ETS`,
      tone: "neutral",
    };
  return { text: node.isSetToEts ? "moving its names to ETS" : "every lookup is a call", tone: "neutral" };
}

function outcomeOf(nodes: readonly LookupNode[]): TopicOutcome {
  const down = nodes.find(({ isDown, isSetToEts }) => isDown && !isSetToEts);
  if (down !== undefined) return { tone: "warning", text: `The registry on ${down.node} is not running.` };
  const [ignoring, heeding] = [nodes.find(ignoresSetting), nodes.find(usesTable)];
  if (ignoring !== undefined && heeding !== undefined)
    return {
      tone: "warning",
      text: `Both nodes are set to ETS, but only ${heeding.node} uses it; lookups on ${ignoring.node} still queue in the server's mailbox.`,
    };
  if (heeding !== undefined)
    return { tone: "good", text: `Lookups on ${heeding.node} read an ETS table, and do not queue.` };
  if (nodes.some(({ isSetToEts }) => isSetToEts))
    return { tone: "pending", text: "The setting is now ETS, but no lookup has come from a table yet." };
  return {
    tone: "neutral",
    text: "On both nodes, every lookup of a name is a call that queues in the registry's mailbox.",
  };
}

export function lookupsTopic(nodes: readonly LookupNode[], input: TopicInput<"names">): TopicParts {
  const { run, act, rerun, playing, drawTimeUs } = input;
  const { lookupsPerSecond: readsPerSecond = 0, serverMs = 1 }: UnusedSettingParameters = run.parameters;
  const titleOf = ({ node, isSetToEts }: LookupNode): string =>
    `${node}, set to ${isSetToEts ? "ETS" : "GenServer"}`;
  const draw = (canvas: Canvas): ReactNode =>
    nodes.map((node, index) => {
      const width = canvas.width - 2;
      const path = { width, readsPerSecond, waiting: node.waiting, isServerDown: node.isDown };
      const note = noteOf(node);
      return (
        <Panel
          key={node.node}
          at={{ x: 1, y: 1 + index * STEP }}
          width={width}
          height={READ_PATH_HEIGHT}
          title={titleOf(node)}
          note={canvas.isNarrow ? undefined : NOTES[node.isSetToEts ? "ets" : "server"]}
          verdict={verdictOf(node)}
        >
          {usesTable(node) ? (
            <TablePath {...path} serverNote="only writes" />
          ) : (
            <CallPath
              {...path}
              serverNote={serverMs > 0 ? `max ${Math.round(1_000 / serverMs)}/s` : ""}
              tone={ignoresSetting(node) ? "warning" : "accent"}
            />
          )}
          <Label
            at={{ x: width / 2, y: READ_PATH_HEIGHT - 11 }}
            size={12}
            tone={note.tone}
            isBold={note.tone === "bad"}
          >
            {note.text}
          </Label>
        </Panel>
      );
    });
  return {
    outcome: { ...outcomeOf(nodes), isSteady: true },
    action: nodes.some(({ isSetToEts }) => isSetToEts)
      ? { label: "Start again", onPress: () => rerun({}) }
      : { label: "Set both to ETS", onPress: () => act({ kind: "choose_ets_backend", target: "network" }) },
    picture: (
      <Picture
        label="Lookups on two nodes"
        description={nodes
          .map((node) => `${titleOf(node)}: ${verdictOf(node).text}; ${noteOf(node).text}.`)
          .join(" ")}
        legend={READ_PATH_LEGEND}
        wide={{ width: 720, height: 2 * STEP }}
        narrow={{ width: 360, height: 2 * STEP }}
        {...{ playing, drawTimeUs }}
      >
        {draw}
      </Picture>
    ),
  };
}
