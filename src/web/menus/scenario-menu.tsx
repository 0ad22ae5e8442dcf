/**
 * Everything there is to open: the scenarios by subject, and moments worth seeing, each a link into a run.
 *
 * Invariant: a moment is an ordinary link: it opens through the address, and can be copied or opened in another tab.
 */
import { useEffect, useState } from "react";
import type { ScenarioSummary } from "../../host/protocol.ts";
import { useSession } from "../shell/session-context.tsx";
import { uiStore, useRun, useRunState } from "../state/hooks.ts";
import { loadMomentLinks, type MomentLink } from "../state/moment-links.ts";
import { addNotice } from "../state/ui-store.ts";
import "./scenario-menu.css";

export function ScenarioMenu({ close }: { readonly close: () => void }) {
  const scenarios = useRunState((state) => state.scenarios);
  const groups = [...new Set(scenarios.map(({ group }) => group))];
  return (
    <div className="scenario-menu">
      {groups.map((group) => (
        <Group
          key={group}
          title={group}
          scenarios={scenarios.filter((scenario) => scenario.group === group)}
          close={close}
        />
      ))}
      <Moments close={close} />
    </div>
  );
}

function Moments({ close }: { readonly close: () => void }) {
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
    <section className="scenario-group scenario-moments" aria-labelledby="moments-title">
      <h2 id="moments-title" className="scenario-group-title">
        Moments worth seeing
      </h2>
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
    </section>
  );
}

interface GroupProps {
  readonly title: string | undefined;
  readonly scenarios: readonly ScenarioSummary[];
  readonly close: () => void;
}

function Group({ title, scenarios, close }: GroupProps) {
  const session = useSession();
  const current = useRun((run) => run.scenario);
  return (
    <section className="scenario-group" aria-label={title}>
      <h2 className="scenario-group-title">{title}</h2>
      <ul className="scenario-list">
        {scenarios.map(({ id, title: name, summary }) => (
          <li key={id}>
            <button
              type="button"
              className="scenario-choice"
              aria-current={id === current}
              onClick={() => {
                close();
                void session.openRun({ scenario: id });
              }}
            >
              <span className="scenario-name">{name}</span>
              <span className="scenario-summary">{summary}</span>
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
