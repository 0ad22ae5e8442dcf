/** A page's topic on the dashboard's run. */
import { createContext, type MouseEvent, type ReactNode, use, useRef } from "react";
import { SCENARIO_OUTLINES } from "#catalog/outlines.ts";
import type { RunAssigns, ViewName } from "#worker/assigns/views.ts";
import type { Parameters } from "#worker/protocol.ts";
import type { PageProps } from "../../page.ts";
import { uiStore, useRun, useUi } from "../../state/hooks.ts";
import { firstPageOf } from "../../state/navigation/index.ts";
import type { Session } from "../../state/session.ts";
import { useSession } from "../../state/session-context.tsx";
import { commandsOnDashboard, momentOfDashboard } from "../figures/dashboard-run.ts";
import type { FigureSource } from "../figures/handle.ts";
import { UseFigureButton } from "../figures/use-figure-button.tsx";
import { EmptyState } from "../widgets/empty-state.tsx";
import type { TopicAction, TopicOf } from "./contract.ts";
import { Topic } from "./topic.tsx";

interface PageTopicProps<V extends ViewName> {
  readonly of: TopicOf<V>;
  readonly page: PageProps<V>;
  /** A few secondary controls, above the picture. Figures do not have them, so they may use the session. */
  readonly controls?: ReactNode;
  /** See `Topic`. */
  readonly incident?: ReactNode;
  /** In place of a plain restart with other parameters, such as that of `useRerun`. */
  readonly rerun?: (changes: Parameters) => void;
}

/** Set around a page that shows another run than the dashboard's, as in a comparison. That page's `act` refuses with a notice. */
export const ReadOnlyRun = createContext<RunAssigns | null>(null);

export function PageTopic<V extends ViewName>(props: PageTopicProps<V>): ReactNode {
  const run = useRun((all) => all);
  const other = use(ReadOnlyRun);
  if (other !== null) return <ReadOnlyTopic {...props} run={other} />;
  return run === null ? null : <TopicOfRun {...props} run={run} />;
}

const NOTHING = (
  <EmptyState title="Nothing to show" reason="This run does not have what this page is about." />
);

function ReadOnlyTopic<V extends ViewName>({
  of,
  page,
  run,
}: PageTopicProps<V> & { readonly run: RunAssigns }): ReactNode {
  const ignore = (): void => undefined;
  const parts = of({ ...page, run, plan: ignore, rerun: ignore, transport: ignore });
  if (parts === null) return NOTHING;
  return (
    <Topic outcome={parts.outcome} action={{ label: parts.action.label, onPress: undefined }}>
      {parts.picture}
    </Topic>
  );
}

function TopicOfRun<V extends ViewName>(props: PageTopicProps<V> & { readonly run: RunAssigns }): ReactNode {
  const { of, page, controls, incident, rerun, run } = props;
  const session = useSession();
  const footer = useRef<HTMLDivElement>(null);
  const question = useQuestion(session, run);
  const commands = commandsOnDashboard(session, run);
  let hasPlanned = false;
  const parts = of({
    ...page,
    ...commands,
    run,
    act: (action, forUs) => (forUs === undefined ? page.act(action) : commands.act(action, forUs)),
    plan(inputs) {
      hasPlanned = true;
      commands.plan(inputs);
    },
    rerun: (changes, restart) =>
      rerun && restart === undefined ? rerun(changes) : commands.rerun(changes, restart),
  });
  if (parts === null) return NOTHING;
  const action: TopicAction = {
    ...parts.action,
    // It is read after the press. A plan plays the run itself, once its inputs are given.
    get leavesClock() {
      return hasPlanned || parts.action.leavesClock === true;
    },
  };
  const source: FigureSource = {
    title: run.scenarioTitle,
    moment: () => momentOfDashboard(session, run, parts),
    picture: () => footer.current?.parentElement?.querySelector("figure.picture") ?? null,
  };
  return (
    <Topic outcome={parts.outcome} {...{ question, action, controls, incident }} onUse={endQuestion}>
      {parts.picture}
      <div ref={footer} className="topic-footer">
        <button type="button" className="button button-quiet topic-more" onClick={showDetails}>
          Details below
        </button>
        <UseFigureButton source={source} isOnDashboard />
      </div>
    </Topic>
  );
}

/** The topic fills the first screen. This scrolls to what follows it, and takes the keyboard's focus along. */
export function showDetails({ currentTarget }: MouseEvent): void {
  const next =
    currentTarget.closest(".topic")?.nextElementSibling ??
    currentTarget.closest(".part-page > *")?.nextElementSibling;
  const first = next?.matches(".topic-details") ? next.querySelector("summary") : next;
  if (!(first instanceof HTMLElement)) return;
  // A folded section is rendered as it opens, and only then can the page scroll to it.
  if (next instanceof HTMLDetailsElement && !next.open) {
    next.addEventListener("toggle", () => requestAnimationFrame(() => next.scrollIntoView()), { once: true });
    next.open = true;
  }
  if (first.tabIndex < 0) first.tabIndex = -1;
  first.focus();
  first.scrollIntoView();
}

// Decides when a scenario's page shows its opening question in place of the sentence with the outcome.

/**
 * Returns the scenario's question while the run is as the gallery opened it: on its first page (`lens` is the open page), with its
 * preset parameters, and without a seeded bug or an action. Otherwise it returns undefined.
 */
export function useQuestion(session: Session, run: RunAssigns): string | undefined {
  const isAsked = useUi(({ isFresh, lens }) => isFresh && lens === firstPageOf(run.scenario));
  if (!isAsked || run.defects.length > 0 || session.client.inputs().length > 0) return undefined;
  return hasPreset(run, session.client.settings().parameters ?? {}) ? run.question : undefined;
}

export function endQuestion(): void {
  uiStore.setState({ isFresh: false });
}

/** Whether the run differs in nothing from its preset. `given` are the parameters in its link; `parameters` include the defaults. */
function hasPreset({ scenario, parameters }: RunAssigns, given: Parameters): boolean {
  const outline = SCENARIO_OUTLINES.find(({ id }) => id === scenario);
  if (outline === undefined) return false;
  const { preset = {} } = outline;
  return Object.keys({ ...preset, ...given }).every(
    (name) => name in preset && preset[name] === (given[name] ?? parameters[name]),
  );
}
