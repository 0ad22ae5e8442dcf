/** The Diagnosis page: the picture of a user's Elixir project, the roadmap's metrics, and all findings. */

import { memo, type ReactNode, useMemo, useState, useSyncExternalStore } from "react";
import { percentText } from "#beam/base/index.ts";
import type {
  Diagnosis,
  Finding,
  FindingKind,
  Metrics,
  Moment,
  Place,
  Progress,
} from "#elixir/diagnosis/report.ts";
import { attach } from "#worker/attachments/attach.ts";
import { type DiagnosisJob, diagnosisOf } from "#worker/diagnosis/client.ts";
import { projectIn, withTests } from "#worker/diagnosis/projects.ts";
import type { InputRecord } from "#worker/protocol.ts";
import { canRunCode } from "#worker/published.ts";
import { approveCode } from "#worker/sandbox/approval.ts";
import { CODE_PARAMETER, codeIn, EXAMPLE_PROJECTS, isProjectScenario } from "#worker/user-code.ts";
import type { PageProps, TopicRun } from "../../../page.ts";
import { Card, Page } from "../../../parts/page.tsx";
import type { TopicOf } from "../../../parts/picture/contract.ts";
import { PageTopic } from "../../../parts/picture/page-topic.tsx";
import { Details } from "../../../parts/picture/topic.tsx";
import { type Stat, StatCards } from "../../../parts/stat-cards.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { EmptyState } from "../../../parts/widgets/empty-state.tsx";
import { formatCount } from "../../../parts/widgets/format.ts";
import { counted } from "../../../parts/widgets/words.ts";
import { runStore, uiStore, useRun } from "../../../state/hooks.ts";
import type { Session } from "../../../state/session.ts";
import { useSession } from "../../../state/session-context.tsx";
import { addNotice, type Notice } from "../../../state/ui-store.ts";
import { withEditor } from "../../../tools/opening/open-editor.ts";
import { ExampleTwin } from "../../shared/ui/example-twin.tsx";
import { scenarioOf } from "./crash-action.ts";
import { topicOfDiagnosis, topicOfProgress } from "./diagnosis-topic.tsx";
import { OpenPlace } from "./place-link.tsx";
import { placeText } from "./wording.ts";
import "./diagnosis.css";

/** A figure waits for the diagnosis. */
export async function loadTopicOf({ parameters, seed }: Partial<TopicRun>): Promise<TopicOf<"diagnosis">> {
  const answer = parameters && seed !== undefined ? await diagnosisOf(parameters, seed)?.result : undefined;
  if (answer?.status === "failed") throw new Error(answer.error);
  return answer?.status === "done" ? topicOfDiagnosis(answer.diagnosis) : () => null;
}

function openPlace({ findings }: Diagnosis, place: Place): void {
  const here = findings.filter(({ file, line }) => file === place.file && line === place.line);
  const note = here.map(({ message, remedy }) => `${message} Remedy: ${remedy}`).join(" ");
  void withEditor((editor) => editor.openPlaceOfRun(place, note));
}

/** With inputs it plays on, and stays on this page. Without, it is paused on the table of processes. */
async function openMoment(
  session: Session,
  moment: Moment,
  inputs: readonly InputRecord[],
  selection: string | null = null,
): Promise<boolean> {
  const project = projectIn(runStore.getState().assigns.run?.parameters);
  if (project === undefined) return false;
  const { fileName, text } = moment.run === "test" ? withTests(project) : project;
  const parameters = { ...moment.parameters, [CODE_PARAMETER]: attach(fileName, text) };
  // It differs from the code of the open run only in the mark that chooses the tests.
  approveCode(parameters[CODE_PARAMETER]);
  const { seed } = moment;
  const { atUs } = inputs.at(-1) ?? moment;
  const lens = inputs.length > 0 ? "diagnosis" : "processes";
  const view = { lens, selection, untilUs: null, speed: null } as const;
  return session.openLink(
    { scenario: scenarioOf(moment), seed, parameters, inputs, atUs, ...view },
    inputs.length > 0,
  );
}

/** Selects the finding's process, and offers the way back. */
async function showFinding(
  session: Session,
  diagnosis: Diagnosis,
  moment: Moment,
  finding: Finding,
): Promise<void> {
  const processes = { unsupervised: diagnosis.unsupervised, bottleneck: diagnosis.servers };
  const candidates: readonly (Place & { readonly pid: string; readonly moment: Moment })[] =
    finding.kind === "unsupervised" || finding.kind === "bottleneck" ? processes[finding.kind] : [];
  const subject = candidates.find(
    (one) => one.file === finding.file && one.line === finding.line && one.moment.atUs === moment.atUs,
  );
  if (!(await openMoment(session, moment, [], subject?.pid))) return;
  const label = "Back to the diagnosis";
  const others = (): readonly Notice[] =>
    uiStore.getState().notices.filter(({ action }) => action?.label !== label);
  uiStore.setState({ notices: others() });
  addNotice(uiStore, "info", `Paused at the finding in ${placeText(finding)}.`, {
    label,
    press: () => uiStore.setState({ lens: "diagnosis", selection: null, notices: others() }),
  });
}

/** A playing run renders ten times a second, and a diagnosis may have hundreds of findings. */
const Results = memo(function Results(props: {
  readonly diagnosis: Diagnosis;
  readonly awaitsTests: boolean;
}): ReactNode {
  const { diagnosis, awaitsTests } = props;
  const session = useSession();
  const { failures, metrics, findings, notes } = diagnosis;
  return (
    <>
      {failures.length > 0 && (
        <Card title="Why it did not start" hint="The findings are incomplete">
          <p className="error-text diagnosis-failure data">{failures.join("\n\n")}</p>
        </Card>
      )}
      <StatCards label="Metrics" stats={metricCards(metrics, awaitsTests)} />
      <FindingList
        findings={findings}
        openPlace={(place) => openPlace(diagnosis, place)}
        openMoment={(moment, finding) => void showFinding(session, diagnosis, moment, finding)}
      />
      {notes.length > 0 && (
        <Details title={`What did not run, or was cut short (${notes.length})`}>
          <p className="diagnosis-notes">{notes.join("\n")}</p>
        </Details>
      )}
    </>
  );
});

function TestProgress({ phase, done, total }: Progress): ReactNode {
  return (
    <label className="diagnosis-progress">
      <progress value={done} max={total} />
      {`The findings so far. Now ${phase}: ${formatCount(done)} of ${formatCount(total)}`}
    </label>
  );
}

interface JobProps {
  readonly job: DiagnosisJob;
  readonly page: PageProps<"diagnosis">;
  readonly retry: () => void;
}

function JobPage({ job, page, retry }: JobProps): ReactNode {
  const session = useSession();
  const answer = useSyncExternalStore(job.subscribe, job.read);
  const diagnosis = answer.status === "done" ? answer.diagnosis : job.readBeforeTests();
  const awaitsTests = answer.status !== "done";
  const topicOf = useMemo(
    () =>
      diagnosis &&
      topicOfDiagnosis(diagnosis, (moment, inputs) => void openMoment(session, moment, inputs), awaitsTests),
    [diagnosis, session, awaitsTests],
  );
  return (
    <Page label="Diagnosis">
      {answer.status === "failed" ? (
        <Card title="The diagnosis could not be finished" action={<Button onPress={retry}>Try again</Button>}>
          <p className="error-text diagnosis-failure data" role="alert">
            {answer.error}
          </p>
        </Card>
      ) : (
        <div className="diagnosis-top">
          <OpenPlace value={diagnosis ? (place) => openPlace(diagnosis, place) : null}>
            <PageTopic
              of={topicOf ?? (answer.status === "running" ? topicOfProgress(answer.step) : () => null)}
              controls={
                diagnosis && answer.status === "running" ? <TestProgress {...answer.step} /> : undefined
              }
              page={page}
            />
          </OpenPlace>
        </div>
      )}
      {diagnosis && <Results diagnosis={diagnosis} awaitsTests={awaitsTests} />}
      <ExampleTwin />
    </Page>
  );
}

export function PageComponent(page: PageProps<"diagnosis">): ReactNode {
  const session = useSession();
  const code = useRun((run) => (isProjectScenario(run.scenario) ? codeIn(run.parameters) : undefined));
  const seed = useRun((run) => run.seed) ?? 0;
  const [attempt, setAttempt] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each attempt starts a failed diagnosis again
  const job = useMemo(() => code && diagnosisOf({ [CODE_PARAMETER]: code }, seed), [code, seed, attempt]);
  if (job) return <JobPage job={job} page={page} retry={() => setAttempt(attempt + 1)} />;
  const onPress = (): void => void session.openRun({ scenario: EXAMPLE_PROJECTS[0] });
  return (
    <EmptyState
      title="No project to diagnose"
      reason="Drop the folder of a Mix project on the page."
      {...(canRunCode() && { action: { label: "Diagnose an example", onPress } })}
    />
  );
}

const share = (part: number | null): string => (part === null ? "none" : percentText(part));

/** The roadmap's metrics of a diagnosis, as headline figures. */
function metricCards(metrics: Metrics, awaitsTests: boolean): readonly Stat[] {
  const { supervisedProcesses: supervised, unsupervisedProcesses: unsupervised, leaks, sleeps } = metrics;
  const warning = (count: number): Stat["tone"] => (count > 0 ? "warning" : undefined);
  const ofTests = (stat: Stat): Stat =>
    awaitsTests ? { label: stat.label, value: "–", detail: "after the tests" } : stat;
  return [
    {
      label: "Supervision coverage",
      value: share(metrics.supervisionCoverage),
      detail: `${formatCount(supervised)} of ${counted(supervised + unsupervised, "process", "processes")}`,
      tone: warning(unsupervised),
    },
    {
      label: "GenServer calls",
      value: formatCount(metrics.calls),
      detail: `against ${counted(metrics.casts, "cast")}`,
      hint: `The source has ${counted(metrics.callSites, "call")} and ${counted(metrics.castSites, "cast")}`,
    },
    ofTests({
      label: "Leaks",
      value: formatCount(leaks),
      detail: `in ${counted(metrics.testsRun, "test")}`,
      tone: warning(leaks),
    }),
    ofTests({ label: "Sleeps", value: formatCount(sleeps), detail: "in the tests", tone: warning(sleeps) }),
    {
      label: "Code that ran",
      value: share(metrics.codeCoverage),
      detail: `${formatCount(metrics.linesRun)} of ${counted(metrics.lines, "line")}`,
    },
    ofTests({
      label: "Tests passed",
      value: formatCount(metrics.testsRun - metrics.testsNotPassed),
      detail: `of ${formatCount(metrics.testsRun)}`,
      hint: "The others failed, reached something unsupported, or were cut off",
      tone: warning(metrics.testsNotPassed),
    }),
  ];
}

// All findings of a diagnosis by kind, each with its place, its evidence and its remedy.

const TITLES: Readonly<Record<FindingKind, string>> = {
  bottleneck: "Bottlenecks",
  unsupervised: "Unsupervised processes",
  "unused-backend": "Unused backends",
  leak: "Leaks from tests",
  sleep: "Tests that sleep",
};

/** Further findings of a kind are folded away, so that every kind is within reach. */
const UNFOLDED_MAX = 6;

interface Openers {
  readonly openPlace: (place: Place) => void;
  readonly openMoment: (moment: Moment, finding: Finding) => void;
}

function FindingList(props: Openers & { readonly findings: readonly Finding[] }): ReactNode {
  const { findings, ...openers } = props;
  return [...Map.groupBy(findings, ({ kind }) => kind)].map(([kind, rows]) => (
    <Card key={kind} title={TITLES[kind]} hint={counted(rows.length, "finding")}>
      <Rows rows={rows.slice(0, UNFOLDED_MAX)} {...openers} />
      {rows.length > UNFOLDED_MAX && (
        <details className="findings-more">
          <summary>{rows.length - UNFOLDED_MAX} more</summary>
          <Rows rows={rows.slice(UNFOLDED_MAX)} {...openers} />
        </details>
      )}
    </Card>
  ));
}

function Rows({ rows, openPlace, openMoment }: Openers & { readonly rows: readonly Finding[] }): ReactNode {
  return (
    <ul className="findings">
      {rows.map(({ moment, ...row }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a line may have several findings, and a report does not change
        <li key={index}>
          <div className="control-row finding-head">
            <button type="button" className="link-button finding-place data" onClick={() => openPlace(row)}>
              {placeText(row)}
            </button>
            <span className="hint finding-evidence">
              {row.observed ? "Observed" : "Read from the source"}
            </span>
            {moment && <Button onPress={() => openMoment(moment, row)}>Open at its moment</Button>}
          </div>
          <p>{row.message}</p>
          <p className="hint">
            <b>Remedy:</b> {row.remedy}
          </p>
        </li>
      ))}
    </ul>
  );
}
