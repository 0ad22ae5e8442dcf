/** The Registry page: which process on which node holds each name, and what a lookup returns. */

import type { ReactNode } from "react";
import { labelAgent } from "#beam/base/index.ts";
import type { ChosenName, NameLane, OwnershipAssigns } from "#worker/assigns/registry.ts";
import type { Action } from "#worker/protocol.ts";
import type { PageProps } from "../../../page.ts";
import { Choice } from "../../../parts/choice.tsx";
import { Page } from "../../../parts/page.tsx";
import { PlayButton, useRunCommands, withWhy } from "../../../parts/story-actions.tsx";
import { PageIntro, StoryCards } from "../../../parts/story-cards.tsx";
import { FilterBox } from "../../../parts/widgets/filter-box.tsx";
import { formatCount } from "../../../parts/widgets/format.ts";
import { usePush } from "../../../parts/widgets/use-push.ts";
import { counted } from "../../../parts/widgets/words.ts";
import { NameLanes } from "../../shared/ui/name-lanes.tsx";
import { cardsOf, describeGap, findLatestGap, shortName } from "./name-cards.ts";
import "./node-row.css";
import "./registry.css";

const INTRO = "Processes find each other by name. A registry says which process holds each name.";
const MORE_LANES = 60;

function Buttons({ assigns: { chosen, hasCut }, act }: PageProps<"ownership">): ReactNode {
  if (chosen === null) return null;
  const { holder } = chosen;
  const cutOff = holder && (() => act({ kind: "partition", target: "network", group: [holder.node] }));
  return (
    <>
      {(hasCut || chosen.isClusterWide) && (
        <PlayButton
          label={hasCut ? "Heal the network" : "Cut off its node"}
          onPress={hasCut ? () => act({ kind: "heal_all", target: "network" }) : cutOff}
        />
      )}
      <PlayButton
        isPrimary
        label={`Kill ${shortName(chosen)}`}
        onPress={holder && (() => act({ kind: "kill_process", target: holder.pid, reason: "kill" }))}
      />
    </>
  );
}

function Backend({
  backend,
  act,
}: Pick<OwnershipAssigns, "backend"> & Pick<PageProps<"ownership">, "act">): ReactNode {
  const commands = useRunCommands();
  if (backend === null) return null;
  const { active, next, choices } = backend;
  if (!choices.includes(next ?? active)) return <span>{`Backend: ${active}`}</span>;
  const change = (wanted: string): void => {
    act({ kind: "switch_registry", target: "network", backend: wanted } as Action);
    commands?.().transport({ kind: "play" });
  };
  return (
    <Choice
      label={next === null ? "Backend" : `Backend: from ${active} to`}
      value={next ?? active}
      options={choices.map((one) => [one, one])}
      onChange={change}
    />
  );
}

export function PageComponent(page: PageProps<"ownership">): ReactNode {
  const { assigns, params, select, act } = page;
  const { nodes, lanes, nowUs, count, chosen, matchCount, canShowMore, reachedLimit, backend } = assigns;
  const push = usePush(page);
  const commands = useRunCommands();
  const filter = String(params["filter"] ?? "");
  const cards = chosen === null ? [] : cardsOf(chosen);
  return (
    <Page label="Registry">
      <PageIntro text={INTRO}>
        <Buttons {...page} />
      </PageIntro>
      <StoryCards cards={withWhy(cards, (chosen?.story?.after ?? chosen?.story?.during)?.event, select)} />
      <div className="ownership">
        {chosen !== null && (
          <LookupCard
            {...{ chosen, nowUs }}
            onInspect={select}
            onSeek={commands && ((event) => commands().transport({ kind: "seek_event", event }))}
          />
        )}
        <section className="part-card" aria-label="Names">
          <div className="control-row ownership-controls">
            <h3>Names by node</h3>
            <FilterBox
              label="Search names"
              placeholder="Search names"
              result={`${counted(matchCount, "name")} found`}
              value={filter}
              onChange={(value) => push({ filter: value })}
            />
            {canShowMore && (
              <button type="button" className="button" onClick={() => push({ count: count + MORE_LANES })}>
                More names
              </button>
            )}
            <Backend {...{ backend, act }} />
          </div>
          <NodeNames {...{ nodes, lanes, nowUs }} chosen={chosen?.id} onChoose={(name) => push({ name })} />
          {lanes.length === 0 && (
            <p>{filter === "" ? "No process has registered a name." : "No name matches."}</p>
          )}
          {!canShowMore && lanes.length < matchCount && <p>Search to find the other names.</p>}
          {reachedLimit !== null && <p>{`Only ${formatCount(reachedLimit)} names are recorded.`}</p>}
        </section>
      </div>
    </Page>
  );
}

interface LookupCardProps {
  readonly chosen: ChosenName;
  readonly nowUs: number;
  readonly onInspect: (pid: string) => void;
  readonly onSeek: ((event: string) => void) | undefined;
}

/** The chosen name and its neighbours, each with an arrow to what a lookup has returned over time. */
function LookupCard({ chosen, nowUs, onInspect, onSeek }: LookupCardProps): ReactNode {
  const { holder, story, metadata, answers, isClusterWide } = chosen;
  const isGapOver = story?.during.holderCount === 0 && story.after !== null;
  return (
    <section className="part-card name-lookup" aria-label={`Look up ${shortName(chosen)}`}>
      <header>
        <h3>{`What a lookup returns${isClusterWide && answers.length === 0 ? " on the name’s own node" : ""}`}</h3>
        {metadata !== "" && (
          <details>
            <summary>Metadata</summary>
            {metadata}
          </details>
        )}
        {isGapOver && onSeek !== undefined && (
          <button type="button" className="button" onClick={() => onSeek(story.during.event)}>
            Rewind to the gap
          </button>
        )}
        {holder !== null && (
          <button type="button" className="button" onClick={() => onInspect(holder.pid)}>
            Inspect
          </button>
        )}
      </header>
      <NameLanes lanes={[chosen, ...chosen.neighbours]} nowUs={nowUs} />
    </section>
  );
}

// The names by node: a column for each node, with a tile for each name that a process on it holds, or held last.

interface NodeNamesProps extends Pick<OwnershipAssigns, "nodes" | "lanes" | "nowUs"> {
  /** The id of the name that stands out. */
  readonly chosen: string | undefined;
  readonly onChoose: (id: string) => void;
}

function NodeNames({ nodes, lanes, nowUs, chosen, onChoose }: NodeNamesProps): ReactNode {
  const byId = new Map(lanes.map((lane) => [lane.id, lane]));
  return (
    <ul className="node-names">
      {nodes.map(({ label, status, names, moreCount }) => (
        <li key={label} className="node-row" data-status={status} aria-label={label}>
          <p>
            <span className="node-disc">{label}</span>{" "}
            {status !== "up" && <span className="node-status">{status}</span>}
          </p>
          <div>
            {names.map(({ id, pid }) => {
              const lane = byId.get(id);
              return lane && <Tile key={id} isChosen={id === chosen} {...{ lane, pid, nowUs, onChoose }} />;
            })}
          </div>
          <span className="hint">{moreCount > 0 && `${formatCount(moreCount)} more`}</span>
        </li>
      ))}
    </ul>
  );
}

interface TileProps extends Pick<NodeNamesProps, "nowUs" | "onChoose"> {
  readonly lane: NameLane;
  /** Its holder on this node. */
  readonly pid: string | null;
  readonly isChosen: boolean;
}

function Tile({ lane, pid, nowUs, isChosen, onChoose }: TileProps): ReactNode {
  const { id, label, group, periods } = lane;
  const [now, gap] = [periods.at(-1), findLatestGap(periods)];
  const isShared = (now?.holderCount ?? 0) > 1;
  const number = labelAgent(label);
  return (
    <button
      type="button"
      className="tile-button name-tile"
      title={`${label} in ${group}`}
      data-state={now?.state}
      aria-pressed={isChosen}
      onClick={() => onChoose(id)}
    >
      <i aria-hidden="true" data-agent={number === label ? undefined : number} />
      <span>
        <b translate="no">{label}</b> {pid !== null && <code>{pid}</code>}{" "}
        {(isShared || gap || number === label) && (
          <span data-gap={isShared ? now?.state : gap?.state}>
            {isShared
              ? `${formatCount(now?.holderCount ?? 0)} holders`
              : gap
                ? describeGap(gap, nowUs)
                : group.replace(/ on \S+$/, "")}
          </span>
        )}
      </span>
    </button>
  );
}
