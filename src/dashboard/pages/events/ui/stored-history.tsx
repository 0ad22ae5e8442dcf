/** The Replay tab of the Events page: variables and agents rebuilt from stored events, beside the live state. */

import type { CSSProperties, ReactNode } from "react";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import type { StoredAgent, StoredHistory, StoredVariable } from "#mabeam/platform/index.ts";
import type { PageProps } from "../../../page.ts";
import { Card, Page } from "../../../parts/page.tsx";
import { type TopicAction, TopicBar, type TopicOutcome } from "../../../parts/picture/topic.tsx";
import { type Column, Table } from "../../../parts/table.tsx";
import { usePush } from "../../../parts/widgets/use-push.ts";
import { counted } from "../../../parts/widgets/words.ts";
import type { ReplayData } from "../view/replay.ts";
import "./stored-history.css";

const VERSIONS_SHOWN = 8;

const DIFFERENCE_COLUMNS: readonly Column<StoredHistory["differences"][number]>[] = [
  { title: "Of", value: ({ subject }) => subject },
  { title: "Fact", value: ({ fact }) => fact },
  { title: "Rebuilt", value: ({ stored }) => String(stored ?? "not stored") },
  { title: "Live", value: ({ live }) => String(live) },
];

export function Replay(props: PageProps<"events"> & { readonly replay: ReplayData }): ReactNode {
  const push = usePush(props);
  const { history, nowUs, untilS } = props.replay;
  const { variables, agents, differences } = history;
  const nowS = Math.ceil(nowUs / 1_000_000);
  const differs = (name: string): boolean => differences.some(({ subject }) => subject === name);
  const wantedS = Math.min(nowS, Number(props.params["replayUntil"] || nowS));
  return (
    <Page label="Replay">
      <div className="card stored-replay">
        <TopicBar outcome={historyOutcome(history, untilS)} action={actionOf(history, props.act)} />
        <label className="replay-until">
          Replay until
          <input
            type="range"
            min={Math.min(1, nowS)}
            max={nowS}
            value={wantedS}
            onChange={({ target }) => push({ replayUntil: Number(target.value) >= nowS ? "" : target.value })}
          />
          <output>{wantedS >= nowS ? "now" : `${wantedS} s`}</output>
        </label>
        <table aria-label="History rebuilt from the event stores">
          <tbody>
            <Heading title="Variable" history="Versions in the stores" />
            {variables.map((variable) => (
              <VariableRow key={variable.name} {...variable} differs={differs(variable.name)} />
            ))}
          </tbody>
          <tbody>
            <Heading title="Agent" history={`Where it ran, from 0 to ${nowS} s`} />
            {agents.map((agent) => (
              <AgentRow key={agent.agent} {...agent} {...{ nowUs, untilS }} differs={differs(agent.agent)} />
            ))}
          </tbody>
        </table>
      </div>
      {differences.length === 0 ? null : (
        <Card title="Differences" hint="no store has these events, or not yet">
          <Table
            label="Differences"
            columns={DIFFERENCE_COLUMNS}
            rows={differences}
            rowId={({ subject, fact }) => `${subject} ${fact}`}
            visibleRowsMax={8}
            empty=""
          />
        </Card>
      )}
    </Page>
  );
}

/** A crash shows what the other stores can give back. */
function actionOf({ agents }: StoredHistory, act: PageProps<"events">["act"]): TopicAction {
  const target = agents.flatMap(({ runsOn }) => runsOn ?? []).at(-1);
  if (target === undefined) return { label: "No agent is running", onPress: undefined };
  return { label: `Crash ${target} and lose its store`, onPress: () => act({ kind: "crash_node", target }) };
}

function Heading({ title, history }: { readonly title: string; readonly history: string }): ReactNode {
  return (
    <tr>
      {[title, history, "Rebuilt", "Live now"].map((text) => (
        <th key={text} scope="col">
          {text}
        </th>
      ))}
    </tr>
  );
}

interface RowProps {
  readonly name: string;
  readonly rebuilt: string | null;
  readonly live: string;
  readonly differs: boolean;
  readonly children: ReactNode;
}

function Row({ name, rebuilt, live, differs, children }: RowProps): ReactNode {
  // The difference can be in a fact that these columns do not show, such as an earlier version.
  const isUnequal = differs && rebuilt !== live;
  return (
    <tr>
      <th scope="row">{name}</th>
      <td>{children}</td>
      <td data-differs={isUnequal}>
        {`${isUnequal ? "≠ " : ""}${rebuilt ?? "not stored"}`}
        {differs && !isUnequal ? <div className="hint">see Differences</div> : null}
      </td>
      <td>{live}</td>
    </tr>
  );
}

function VariableRow({
  name,
  versions,
  live,
  differs,
}: StoredVariable & { readonly differs: boolean }): ReactNode {
  const text = (one: StoredVariable["versions"][number] | null | undefined): string | null =>
    one?.value == null ? null : `${one.value} (v${one.version})`;
  const earlier = versions.length - VERSIONS_SHOWN;
  return (
    <Row
      name={name}
      rebuilt={text(versions.findLast(({ value }) => value !== null))}
      live={text(live) ?? "unknown"}
      differs={differs}
    >
      <ol className="replay-versions">
        {earlier > 0 ? <li>{earlier} earlier</li> : null}
        {versions.slice(-VERSIONS_SHOWN).map(({ version, value }) => (
          <li key={version} data-gap={value === null} title={`Version ${version}: ${value ?? "not stored"}`}>
            {value === null ? `v${version} missing` : String(value)}
          </li>
        ))}
      </ol>
    </Row>
  );
}

function AgentRow(
  props: StoredAgent & Pick<ReplayData, "nowUs" | "untilS"> & { readonly differs: boolean },
): ReactNode {
  const { agent, incarnations, nowUs, untilS } = props;
  const endUs = untilS === null ? nowUs : untilS * 1_000_000;
  const gaps = incarnations.length === 0 && untilS === null ? [{ fromUs: 0, untilUs: endUs }] : props.gaps;
  const span = (fromUs: number, untilUs: number): CSSProperties => ({
    left: `${(100 * Math.min(fromUs, nowUs)) / nowUs}%`,
    width: `${(100 * Math.max(0, Math.min(untilUs, nowUs) - fromUs)) / nowUs}%`,
  });
  return (
    <Row name={agent} rebuilt={props.rebuilt} live={props.live} differs={props.differs}>
      <ol className="replay-lane">
        {gaps.map(({ fromUs, untilUs }) => (
          <li key={`gap ${untilUs}`} data-gap style={span(fromUs, untilUs)} title="No store has these events">
            events missing
          </li>
        ))}
        {incarnations.map(({ node, fromUs, untilUs, status, isLost }, index) => {
          const goesOn = index === incarnations.length - 1 && status !== "stopped" && !isLost;
          return (
            <li
              key={`${node} ${fromUs}`}
              style={span(fromUs, goesOn ? endUs : untilUs)}
              title={`On ${node} from ${formatSeconds(fromUs / 1_000_000)}`}
            >
              {node}
            </li>
          );
        })}
      </ol>
    </Row>
  );
}

// The sentence above the replayed history.

/** `untilS` is null when all events are replayed. */
export function historyOutcome(
  { events, gaps, differences }: StoredHistory,
  untilS: number | null,
): TopicOutcome {
  if (events === 0)
    return {
      tone: "pending",
      text: `No store has an event${untilS === null ? "" : ` from before ${untilS} s`}.`,
    };
  const replayed = counted(events, "stored event");
  if (untilS !== null)
    return { tone: "neutral", text: `The state at ${untilS} s, rebuilt from ${replayed}.` };
  const lost =
    gaps === 0
      ? ""
      : ` The history has ${gaps === 1 ? "a gap" : `${gaps} gaps`} where events were lost or evicted.`;
  const [first] = differences;
  if (first === undefined)
    return {
      tone: gaps === 0 ? "neutral" : "warning",
      text: `The state rebuilt from ${replayed} equals the live state.${lost}`,
    };
  const subjects = [...new Set(differences.map(({ subject }) => subject))];
  const about =
    subjects.length > 2 ? `${first.subject} and ${subjects.length - 1} others` : subjects.join(" and ");
  const count = differences.length === 1 ? "one fact" : `${differences.length} facts`;
  return {
    tone: "warning",
    text: `The replay of ${replayed} differs from the live state in ${count} about ${about}.${lost}`,
  };
}
