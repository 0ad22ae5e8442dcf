/** Everything there is to open: the entries of each chapter with their variants, and a filter. Newcomers are sent to the course. */

import { type ReactNode, useState } from "react";
import type { ScenarioEntry } from "#analysis/catalog.ts";
import { matching } from "#analysis/search/match.ts";
import { findScenarios, GALLERY, type GallerySection, LISTED, placeOf } from "#catalog/gallery.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { canRunCode } from "#worker/published.ts";
import { CLUSTER_EXAMPLE, EXAMPLE_PROJECTS } from "#worker/user-code.ts";
import { MenuButton } from "../../parts/aria/menu-button.tsx";
import { Button, IconButton } from "../../parts/widgets/button.tsx";
import { Icon } from "../../parts/widgets/icon.tsx";
import { counted } from "../../parts/widgets/words.ts";
import { openRunOnPage } from "../../state/bound-session.ts";
import { writeCoursePlace } from "../../state/course-place.ts";
import { useRun } from "../../state/hooks.ts";
import { openPalette } from "../../state/open-palette.ts";
import type { Session } from "../../state/session.ts";
import { useSession } from "../../state/session-context.tsx";
import { openPlayground } from "../../tools/opening/open-playground.ts";
import { isTemplate, openTemplate, TEMPLATES } from "../../tools/opening/templates.ts";
import { SEARCHABLE_EXAMPLES } from "./example-projects.ts";
import "./scenario-gallery.css";

/** A page of the platform that has a card of its own. */
const ROADMAP = {
  id: "roadmap",
  group: "Page",
  text: "Roadmap: three technical debts",
  description: "An ignored backend, unsupervised processes and blocking calls, before and after their fixes.",
  keywords: [
    "roadmap",
    "technical debt",
    "architectural debt",
    "phases",
    "success criteria",
    "success metrics",
    "feature flags",
  ],
};

/** It follows the platform, whose story it tells. */
const ROADMAP_PLACE = 1;

/** The tab on which the open run can be seen. */
function firstTab(current: string): string {
  return (placeOf(current)?.section ?? GALLERY[0])?.title ?? "";
}

type Choice = Pick<ScenarioEntry, "id" | "title" | "summary">;

function choiceOf({
  id,
  text,
  description,
}: Readonly<Record<"id" | "text" | "description", string>>): Choice {
  return { id, title: text, summary: description };
}

function findChoices(filter: string): readonly Choice[] {
  const examples = [...matching(SEARCHABLE_EXAMPLES, filter), ...matching(TEMPLATES, filter)].map(choiceOf);
  const scenarios = [...findScenarios(filter), ...matching([ROADMAP], filter).map(choiceOf)];
  // Someone who asks for their own agents or service wants a template before any scenario that mentions them.
  return /\bown\b/i.test(filter) ? [...examples, ...scenarios] : [...scenarios, ...examples];
}

function entriesIn({ id, entries }: GallerySection): EntriesProps["entries"] {
  const listed: EntriesProps["entries"] = entries.map(({ scenario, variants }) => ({
    scenario,
    variants: variants.filter((variant) => LISTED.includes(variant)),
  }));
  if (id === "agents")
    return listed.toSpliced(ROADMAP_PLACE, 0, { scenario: choiceOf(ROADMAP), variants: [] });
  return id === "own" ? [...entriesOf(TEMPLATES.map(choiceOf)), ...listed] : listed;
}

/** Only the chapters list variants. */
function entriesOf(scenarios: readonly Choice[]): EntriesProps["entries"] {
  return scenarios.map((scenario) => ({ scenario, variants: [] }));
}

export function ScenarioGallery({ close }: { readonly close: () => void }): ReactNode {
  const session = useSession();
  const current = useRun((run) => run.scenario) ?? "";
  const [filter, setFilter] = useState("");
  const [tab, setTab] = useState(() => firstTab(current));
  const found = filter.trim() === "" ? undefined : findChoices(filter);
  const shown = found === undefined ? tab : "Results";
  const section = GALLERY.find(({ title }) => title === shown);
  const open = (scenario: string): void => {
    close();
    if (isTemplate(scenario)) void openTemplate(scenario);
    else if (scenario === ROADMAP.id) void openRoadmap(session);
    else void session.openRun({ scenario });
  };
  const choose = (title: string): void => {
    setTab(title);
    setFilter("");
  };
  const search = (): void => {
    close();
    openPalette(filter);
  };
  return (
    <div className="gallery">
      <div className="gallery-top">
        <input
          className="gallery-filter"
          type="search"
          aria-label="Filter scenarios"
          placeholder="Filter the scenarios: Raft, GenServer, auction …"
          // biome-ignore lint/a11y/noAutofocus: the popover has just opened, and the filter is its first control.
          autoFocus={matchMedia("(pointer: fine)").matches}
          value={filter}
          onChange={({ target }) => setFilter(target.value)}
          onKeyDown={(event) => {
            if (event.key !== "Enter" || found?.[0] === undefined) return;
            // Otherwise the key would also press the button that gets the focus back.
            event.preventDefault();
            open(found[0].id);
          }}
        />
        <IconButton label="Close the gallery" icon={<Icon name="close" />} onPress={close} />
      </div>
      <Tabs shown={shown} choose={choose} close={close} />
      <section className="gallery-results" aria-label={shown}>
        <div className="gallery-heading">
          <p role="status">{found ? resultsText(found.length, filter) : headingOf(tab, section)}</p>
          {section?.number == null ? null : (
            <a href={`#/course/${section.id}`} onClick={close}>
              Read the chapter
            </a>
          )}
        </div>
        {found?.length === 0 && (
          <p className="gallery-heading">
            <Button onPress={search}>Search the course and the manual</Button>
          </p>
        )}
        <Entries
          entries={section ? entriesIn(section) : entriesOf(found ?? [])}
          current={current}
          open={open}
        />
      </section>
      {canRunCode() && <OwnElixir close={close} />}
    </div>
  );
}

async function openRoadmap(session: Session): Promise<void> {
  await openRunOnPage(session, { scenario: DEFAULT_SCENARIO.id }, "roadmap");
}

function headingOf(tab: string, section: GallerySection | undefined): string {
  return section?.number == null ? tab : `Chapter ${section.number}: ${tab}`;
}

/** On a phone the row scrolls. */
function reveal(tab: HTMLElement | null): void {
  tab?.scrollIntoView({ block: "nearest", inline: "nearest" });
}

function Tabs({
  shown,
  choose,
  close,
}: {
  readonly close: () => void;
  readonly shown: string;
  readonly choose: (title: string) => void;
}): ReactNode {
  return (
    <nav className="gallery-topics" aria-label="Chapters">
      <a href={writeCoursePlace({})} title="Opens the course" onClick={close}>
        Start here
      </a>
      {GALLERY.map(({ title, number }) => (
        <button
          key={title}
          ref={title === shown ? reveal : undefined}
          type="button"
          className="row-button"
          aria-pressed={title === shown}
          onClick={() => choose(title)}
        >
          {number === null ? null : <span className="gallery-number">{number}</span>} {title}
        </button>
      ))}
    </nav>
  );
}

function OwnElixir({ close }: { readonly close: () => void }): ReactNode {
  const session = useSession();
  const open = (): void => {
    close();
    void openPlayground();
  };
  const openExample = (scenario: string): void => {
    close();
    void session.openRun({ scenario });
  };
  return (
    <p className="gallery-own">
      <Button onPress={open}>Open the Playground</Button>
      <Button onPress={() => openExample(EXAMPLE_PROJECTS[0])}>Diagnose an example</Button>
      <Button onPress={() => openExample(CLUSTER_EXAMPLE)}>Split an Elixir cluster</Button>
      <span>Paste your code, or drop .ex files or a Mix project on the page.</span>
    </p>
  );
}

function resultsText(count: number, filter: string): string {
  return count === 0 ? `No scenario matches “${filter}”.` : counted(count, "scenario");
}

interface EntriesProps {
  readonly entries: readonly { readonly scenario: Choice; readonly variants: readonly Choice[] }[];
  readonly current: string;
  readonly open: (id: string) => void;
}

function Entries({ entries, current, open }: EntriesProps): ReactNode {
  return (
    <ul className="scenario-list">
      {entries.map(({ scenario: { id, title, summary }, variants }) => (
        <li key={id}>
          <button
            type="button"
            className="tile-button scenario-choice"
            aria-current={id === current}
            onClick={() => open(id)}
          >
            <img className="scenario-thumbnail" src={`./thumbnails/${id}.webp`} alt="" loading="lazy" />
            <span className="scenario-name">{title}</span>
            <span className="hint">{summary}</span>
          </button>
          {variants.length === 0 ? null : (
            <fieldset className="scenario-variants" aria-label={`Variants of ${title}`}>
              <MenuButton
                label={counted(variants.length, "variant")}
                groups={() => [
                  {
                    title: "Variants",
                    entries: variants.map((one) => ({
                      title: one.title,
                      description: one.summary,
                      run: () => open(one.id),
                    })),
                  },
                ]}
              />
            </fieldset>
          )}
        </li>
      ))}
    </ul>
  );
}
