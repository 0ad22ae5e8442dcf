/** The Registry page: which process on which node holds each name, and what a lookup returns. */

import type { ReactNode } from "react";
import type { OwnershipAssigns } from "../../../host/assigns/registry.ts";
import type { Action } from "../../../host/protocol.ts";
import type { PageProps } from "../../../web/page.ts";
import { Choice } from "../../../web/parts/choice.tsx";
import { Page } from "../../../web/parts/page.tsx";
import { PlayButton, useRunCommands, withWhy } from "../../../web/parts/story-actions.tsx";
import { PageIntro, StoryCards } from "../../../web/parts/story-cards.tsx";
import { FilterBox } from "../../../web/widgets/filter-box.tsx";
import { formatCount } from "../../../web/widgets/format.ts";
import { usePush } from "../../../web/widgets/use-push.ts";
import { counted } from "../../../web/widgets/words.ts";
import { LookupCard } from "./lookup-card.tsx";
import { cardsOf, shortName } from "./name-cards.ts";
import { NodeNames } from "./node-names.tsx";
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
