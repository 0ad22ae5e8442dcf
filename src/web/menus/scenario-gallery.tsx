/**
 * Everything there is to open: a path for newcomers, the scenarios by topic, and moments worth seeing, with a filter.
 *
 * Invariant: a moment is an ordinary link: it opens through the address, and can be copied or opened in another tab.
 */
import { type ReactNode, useEffect, useState } from "react";
import type { ScenarioEntry } from "../../analysis/catalog.ts";
import { byTopic, findScenarios, RECOMMENDED } from "../../catalog/gallery.ts";
import { SUMMARIES } from "../../catalog/summaries.ts";
import { openElixirEditor } from "../shell/open-editor.ts";
import { useSession } from "../shell/session-context.tsx";
import { uiStore, useRun, useRunState } from "../state/hooks.ts";
import { loadMomentLinks, type MomentLink } from "../state/moment-links.ts";
import { addNotice } from "../state/ui-store.ts";
import { Button } from "../widgets/button.tsx";
import "./scenario-gallery.css";

const START = "Start here";
const MOMENTS = "Moments worth seeing";
const TOPICS = [{ title: START, scenarios: RECOMMENDED }, ...byTopic(SUMMARIES)];

function scenariosOf(topic: string): readonly ScenarioEntry[] {
  return TOPICS.find(({ title }) => title === topic)?.scenarios ?? [];
}

export function ScenarioGallery({ close }: { readonly close: () => void }): ReactNode {
  const session = useSession();
  const current = useRun((run) => run.scenario);
  const [filter, setFilter] = useState("");
  const [chosen, setChosen] = useState(
    () => TOPICS.find(({ scenarios }) => scenarios.some(({ id }) => id === current))?.title ?? START,
  );
  const isFiltered = filter.trim() !== "";
  const shown = isFiltered ? findScenarios(filter) : scenariosOf(chosen);
  const open = (scenario: string): void => {
    close();
    void session.openRun({ scenario });
  };
  return (
    <div className="gallery">
      <input
        className="gallery-filter"
        type="search"
        aria-label="Filter scenarios"
        placeholder={`Filter ${SUMMARIES.length} scenarios: Raft, GenServer, auction …`}
        // biome-ignore lint/a11y/noAutofocus: the popover has just opened, and the filter is its first control.
        autoFocus={matchMedia("(pointer: fine)").matches}
        value={filter}
        onChange={({ target }) => setFilter(target.value)}
        onKeyDown={(event) => {
          if (event.key !== "Enter" || !isFiltered || shown[0] === undefined) return;
          // Otherwise the key would also press the button that gets the focus back.
          event.preventDefault();
          open(shown[0].id);
        }}
      />
      <nav className="gallery-topics" aria-label="Topics">
        {[...TOPICS.map(({ title }) => title), MOMENTS].map((title) => (
          <button
            key={title}
            type="button"
            aria-pressed={!isFiltered && title === chosen}
            onClick={() => {
              setChosen(title);
              setFilter("");
            }}
          >
            {title}
          </button>
        ))}
      </nav>
      <section className="gallery-results" aria-label={isFiltered ? "Results" : chosen}>
        <p role="status">
          {isFiltered
            ? resultsText(shown.length, filter)
            : chosen === START
              ? "New here? Take these in order."
              : chosen}
        </p>
        {!isFiltered && chosen === MOMENTS ? (
          <Moments close={close} />
        ) : (
          <Scenarios
            scenarios={shown}
            current={current}
            isNumbered={!isFiltered && chosen === START}
            open={open}
          />
        )}
      </section>
      <OwnElixir close={close} />
    </div>
  );
}

function OwnElixir({ close }: { readonly close: () => void }): ReactNode {
  const open = (): void => {
    close();
    openElixirEditor();
  };
  return (
    <p className="gallery-own">
      <Button onPress={open}>Run my Elixir code</Button>
      <span>Paste it, or drop .ex files or a Mix project on the page.</span>
    </p>
  );
}

function resultsText(count: number, filter: string): string {
  if (count === 0)
    return `No scenario matches “${filter}”. Search also covers lessons, pages and the glossary.`;
  return count === 1 ? "1 scenario" : `${count} scenarios`;
}

interface ScenariosProps {
  readonly scenarios: readonly ScenarioEntry[];
  readonly current: string | null;
  readonly isNumbered: boolean;
  readonly open: (id: string) => void;
}

function Scenarios({ scenarios, current, isNumbered, open }: ScenariosProps): ReactNode {
  return (
    <ul className="scenario-list">
      {scenarios.map(({ id, title, summary }, i) => (
        <li key={id}>
          <button
            type="button"
            className="scenario-choice"
            aria-current={id === current}
            onClick={() => open(id)}
          >
            <img className="scenario-thumbnail" src={`./thumbnails/${id}.webp`} alt="" loading="lazy" />
            <span className="scenario-name">{isNumbered ? `${i + 1}. ${title}` : title}</span>
            <span className="scenario-summary">{summary}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}

function Moments({ close }: { readonly close: () => void }): ReactNode {
  const engineVersion = useRunState((state) => state.engineVersion);
  const [links, setLinks] = useState<readonly MomentLink[]>([]);
  useEffect(() => {
    let isWanted = true;
    void loadMomentLinks(engineVersion).then((loaded) => {
      if (isWanted) setLinks(loaded);
    });
    return () => {
      isWanted = false;
    };
  }, [engineVersion]);
  return (
    <ul className="scenario-list">
      {links.map(({ id, title, story, hash }) => (
        <li key={id}>
          <a
            className="scenario-choice"
            href={hash}
            onClick={() => {
              close();
              addNotice(uiStore, "info", story);
            }}
          >
            <span className="scenario-name">{title}</span>
            <span className="scenario-summary">{story}</span>
          </a>
        </li>
      ))}
    </ul>
  );
}
