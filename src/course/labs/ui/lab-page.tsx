/** One lab: the stages with the last Check, the task and its hints beside the editor, Download and Check. */

import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import type {
  LabFailure,
  LabInfo,
  LabLanguage,
  LabProgress,
  LabResult,
  StageInfo,
  StageResult,
} from "#analysis/labs/results.ts";
import { pluralize, type Result } from "#beam/base/index.ts";
import { LoadFailure } from "#dashboard/parts/loading/load-failure.tsx";
import { saveFile } from "#dashboard/parts/save-file.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { uiStore } from "#dashboard/state/hooks.ts";
import { openCourse } from "#dashboard/state/open-course.ts";
import {
  changeProgress,
  keepResult,
  keptStore,
  noteOwnSolution,
  progressOf,
  recordOf,
} from "#dashboard/state/saved/lab-storage.ts";
import type { Session } from "#dashboard/state/session.ts";
import { defaultAddress } from "#dashboard/state/session-address.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { noteDeliberateSave } from "#dashboard/state/storage/persistence.ts";
import { useLinkRefusal } from "#dashboard/state/use-link-refusal.ts";
import { approvedParameters, checkInSandbox, type LabFiles } from "#worker/labs/lab-client.ts";
import { LAB_PARAMETER } from "#worker/labs/lab-files.ts";
import { isLoadFailure } from "#worker/load-code.ts";
import type { UserCode } from "#worker/user-code.ts";
import { useChapterOfLab } from "../../chapters/ui/stored-course.ts";
import { closeLabs } from "./close-labs.ts";
import { mergeLinkFaults } from "./fault-lines.ts";
import { hashOf, labIdOf } from "./known-labs.ts";
import { type OpenLab, openLab, solutionName } from "./lab-library.ts";
import { languagesOf, SolutionEditor } from "./solution-editor.tsx";
import { StageTable } from "./stage-table.tsx";
import { TaskText } from "./task-text.tsx";

const HINTS_ID = "lab-hints";

const goToHints = (): void => document.getElementById(HINTS_ID)?.focus();

export function LabPage({ id }: { readonly id: string }): ReactNode {
  const [lab, setLab] = useState<Result<OpenLab>>();
  useEffect(() => void openLab(id).then(setLab), [id]);
  useLinkRefusal(lab?.ok === false && !isLoadFailure(lab.error) && lab);
  if (lab?.ok) return <Workspace lab={lab.value} />;
  if (lab !== undefined && isLoadFailure(lab.error))
    return <LoadFailure subject="This lab" failure={lab.error} retry={() => openLab(id).then(setLab)} />;
  return (
    <p className="labs-message" key={lab?.error} role={lab === undefined ? "status" : "alert"}>
      {lab?.error ?? "Loading the lab…"}
    </p>
  );
}

/** The draft in the chosen language, and its last Check, which may have been against another version of the lab. */
function useWork({ file, info }: OpenLab) {
  const kept = useStore(keptStore);
  const labHash = useMemo(() => hashOf(file.text), [file]);
  const progress = progressOf(kept, info.id);
  const languages = languagesOf(info);
  const language = languages.includes(progress.language) ? progress.language : (languages[0] ?? "typescript");
  const name = `${info.id}.${language}`;
  const text = recordOf(kept, "draft", name)?.text ?? info.starters[language] ?? "";
  const checked = recordOf(kept, "checked", name);
  return { ...progress, language, text, checked, isSameLab: checked?.lab === labHash };
}

function shownFailure(result: LabResult | undefined, chosen: string | undefined): StageResult | undefined {
  const failed = result?.stages.filter(({ failure }) => failure !== null) ?? [];
  return failed.find(({ id }) => id === chosen) ?? failed[0];
}

function Workspace({ lab }: { readonly lab: OpenLab }): ReactNode {
  const { info } = lab;
  const { language, text, hints, best, checked, isSameLab } = useWork(lab);
  const { state, check, cancel } = useCheck(lab, language);
  const [chosen, choose] = useState<string>();
  const top = useRef<HTMLParagraphElement>(null);
  const fileName = solutionName(info.id, language);
  const isRunning = state.kind === "running";
  const progress = isRunning ? state.progress : undefined;
  const result =
    isRunning || state.kind === "stopped" || state.kind === "timed out" ? undefined : checked?.result;
  const shown = shownFailure(result, chosen);
  const isCurrent = isSameLab && checked?.code === text;
  const hasFullMarks = result?.score === 100 && isCurrent;
  const start = (): void => {
    choose(undefined);
    top.current?.scrollIntoView({ block: "nearest" });
    void check({ fileName, text });
  };
  return (
    <div className="lab">
      <div className="code-frame lab-columns">
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keys */}
        <section className="card lab-task" aria-label="Task and results" tabIndex={0}>
          <p className="lab-summary" ref={top}>
            {info.summary}
          </p>
          <StageTable
            info={info}
            results={progress?.stages ?? result?.stages ?? []}
            progress={progress}
            selected={shown?.id}
            onSelect={choose}
          />
          {shown?.failure && checked && (
            <FailureCard
              stage={shown}
              failure={shown.failure}
              hasAgent={info.hasAgent}
              files={{ lab: lab.file, solution: { fileName, text: checked.code } }}
              changedStages={isSameLab ? undefined : info.stages}
              onHints={info.hints.length > 0 ? goToHints : undefined}
            />
          )}
          <h2>Task</h2>
          <TaskText text={info.task} language={language} />
          <Hints info={info} language={language} open={hints} />
        </section>
        <SolutionEditor
          info={info}
          language={language}
          text={text}
          error={state.kind === "stopped" && state.code === text ? state.error : undefined}
          cause={isCurrent ? shown?.failure?.cause : undefined}
          onCheck={start}
        />
      </div>
      <footer className="lab-footer">
        <Status hasFullMarks={hasFullMarks}>
          {statusOf(state, info) ?? scoreOf(result, isCurrent ? undefined : isSameLab ? "code" : "lab")}
        </Status>
        {best !== null && <Best id={info.id} score={best} />}
        <Download fileName={fileName} text={text} isNextStep={hasFullMarks} />
        <CheckButton isRunning={isRunning} isNextStep={!hasFullMarks} onPress={isRunning ? cancel : start} />
      </footer>
    </div>
  );
}

interface CheckButtonProps {
  readonly isRunning: boolean;
  readonly isNextStep: boolean;
  readonly onPress: () => void;
}

function CheckButton({ isRunning, isNextStep, onPress }: CheckButtonProps): ReactNode {
  return (
    <Button
      variant={isNextStep && !isRunning ? "primary" : "plain"}
      hint="Ctrl+Enter in the editor"
      onPress={onPress}
    >
      {isRunning ? "Cancel" : "Check"}
    </Button>
  );
}

function Status(props: { readonly hasFullMarks: boolean; readonly children: string }): ReactNode {
  return (
    <div>
      <p role="status" data-full={props.hasFullMarks}>
        {props.children}
      </p>
      <p className="hint">
        Check submits nothing. To hand in, press Download and send your teacher the file.
      </p>
    </div>
  );
}

function Download(props: {
  readonly fileName: string;
  readonly text: string;
  readonly isNextStep: boolean;
}): ReactNode {
  const { fileName, text, isNextStep } = props;
  const download = (): void => {
    noteDeliberateSave();
    saveFile(fileName, new Blob([text], { type: "text/plain" }));
  };
  return (
    <Button
      variant={isNextStep ? "primary" : "plain"}
      hint={`Saves ${fileName}, the file to hand in`}
      onPress={download}
    >
      Download
    </Button>
  );
}

/** The best score so far. Full marks in a built-in lab lead back to its chapter. */
function Best({ id, score }: { readonly id: string; readonly score: number }): ReactNode {
  const chapter = useChapterOfLab(id);
  return (
    <>
      <span className="hint number">Best {score}</span>
      {score === 100 && chapter && (
        <Button onPress={() => openCourse(chapter.place)}>Back to the chapter</Button>
      )}
    </>
  );
}

function statusOf(state: CheckState, { stages }: LabInfo): string | undefined {
  if (state.kind === "cancelled") return "Check cancelled.";
  if (state.kind === "timed out") return `Not scored. ${state.cause}`;
  if (state.kind === "stopped")
    return `Not scored: the code did not ${state.hasRun ? "run to the end" : "compile or load"}.`;
  if (state.kind !== "running") return undefined;
  const title = stages.find(({ id }) => id === state.progress?.stage)?.title;
  if (title === undefined) return "Compiling…";
  return state.progress?.phase === "shrinking" ? `Shrinking a failure: ${title}…` : `Checking: ${title}…`;
}

function scoreOf(result: LabResult | undefined, changed: "code" | "lab" | undefined): string {
  if (result === undefined) return "Check runs every stage on fresh seeds.";
  const passed = result.stages.filter((stage) => stage.passed).length;
  const stages =
    passed === result.stages.length
      ? "Full marks."
      : `${passed} of ${pluralize(result.stages.length, "stage")} passed.`;
  return `Score ${result.score} of 100. ${changed === undefined ? stages : `The ${changed} has changed since.`}`;
}

function Hints(props: {
  readonly info: LabInfo;
  readonly language: LabLanguage;
  readonly open: number;
}): ReactNode {
  const { info, language, open } = props;
  const list = useRef<HTMLOListElement>(null);
  const reveal = (): void => {
    changeProgress(info.id, { hints: open + 1 });
    // The button goes with the last hint, so the focus moves to what it has opened.
    requestAnimationFrame(() => (list.current?.lastElementChild as HTMLElement | null)?.focus());
  };
  if (info.hints.length === 0) return null;
  return (
    <>
      <h2 id={HINTS_ID} tabIndex={-1}>
        Hints
      </h2>
      <ol className="lab-hints" ref={list} aria-label="Hints">
        {info.hints.slice(0, open).map((hint) => (
          <li key={hint} tabIndex={-1}>
            <TaskText text={hint} language={language} />
          </li>
        ))}
      </ol>
      {open < info.hints.length && (
        <Button onPress={reveal}>
          Show hint {open + 1} of {info.hints.length}
        </Button>
      )}
    </>
  );
}

/** Leaves room for the seeds that follow the first. */
const FIRST_SEED_MAX = 1_000_000_000;

type CheckState =
  | { readonly kind: "idle" | "cancelled" }
  | { readonly kind: "running"; readonly progress?: LabProgress }
  /** The machine may be slow, so the editor shows no error. */
  | { readonly kind: "timed out"; readonly cause: string }
  /** The solution did not compile, or ended its sandbox. */
  | { readonly kind: "stopped"; readonly error: string; readonly code: string; readonly hasRun: boolean };

/** A Check of one solution on fresh seeds. It is cancelled when its lab or language is left. */
function useCheck(lab: OpenLab, language: LabLanguage) {
  const [state, setState] = useState<CheckState>({ kind: "idle" });
  const running = useRef<AbortController>(undefined);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a Check belongs to one language
  useEffect(() => {
    setState({ kind: "idle" });
    return () => running.current?.abort();
  }, [language]);
  const check = async (solution: UserCode): Promise<void> => {
    noteDeliberateSave();
    running.current?.abort();
    running.current = new AbortController();
    const { signal } = running.current;
    setState({ kind: "running" });
    const seed = Math.floor(Math.random() * FIRST_SEED_MAX);
    let hasRun = false;
    const onProgress = (progress: LabProgress): void => {
      hasRun = true;
      setState({ kind: "running", progress });
    };
    const reply = await checkInSandbox({ lab: lab.file, solution }, seed, { signal, onProgress });
    if (signal.aborted) return;
    if (!reply.ok && reply.isTimeout) return setState({ kind: "timed out", cause: reply.error });
    if (!reply.ok) return setState({ kind: "stopped", error: reply.error, code: solution.text, hasRun });
    keepResult(lab.info.id, language, {
      code: solution.text,
      lab: hashOf(lab.file.text),
      result: reply.value,
    });
    setState({ kind: "idle" });
  };
  const cancel = (): void => {
    running.current?.abort();
    setState({ kind: "cancelled" });
  };
  return { state, check, cancel };
}

// Why a stage failed, and the way into its shrunk run.

async function openFailure(
  session: Session,
  { run, kind }: LabFailure,
  files: LabFiles,
  { stage, hasAgent }: { readonly stage: string; readonly hasAgent: boolean },
): Promise<void> {
  const { scenario, seed, inputs, untilUs: atUs } = run;
  const approved = approvedParameters(files);
  const parameters = { ...run.parameters, stage, ...approved };
  noteOwnSolution(labIdOf(String(approved[LAB_PARAMETER])), files.solution.text);
  const address = {
    ...defaultAddress([scenario]),
    seed,
    inputs,
    parameters,
    atUs,
    // A budget also counts the signals of links and monitors, which the history leaves out.
    lens: hasAgent ? "team" : kind === "budget" ? "sequence" : "lab",
  } as const;
  if (!(await session.openLink(address, false))) return;
  uiStore.setState({ editorOpen: false, teachOpen: false, breakOpen: false });
  closeLabs();
}

function faultsOf({ episodes, episodesBeforeShrinking: before, seed }: LabFailure): string {
  if (episodes === 0) return `Seed ${seed} fails without any fault.`;
  const faults = pluralize(episodes, "fault");
  return `Seed ${seed} fails with ${faults}${before > episodes ? `, shrunk from ${before}` : ""}:`;
}

/** The same stage in a changed lab. If it is gone, the last stage stands in, which is usually the hardest. */
export function stageToday(checked: StageInfo, stages: readonly StageInfo[]): StageInfo {
  const same =
    stages.find(({ id }) => id === checked.id) ?? stages.find(({ title }) => title === checked.title);
  return same ?? stages.at(-1) ?? checked;
}

function changeNote(checked: StageInfo, today: StageInfo): string {
  const isGone = today.id !== checked.id && today.title !== checked.title;
  const where = isGone ? ` This stage is gone, so the run uses “${today.title}”.` : "";
  return `The lab has changed since this Check, so the same code, seed and faults may fail differently or pass.${where}`;
}

interface FailureProps {
  /** The stage as it was checked. */
  readonly stage: StageInfo;
  readonly failure: LabFailure;
  /** Today's lab, and the solution as it was checked. */
  readonly files: LabFiles;
  /** Today's stages, if the lab has changed since the Check. */
  readonly changedStages: readonly StageInfo[] | undefined;
  /** Whether the solution is an agent. Its run then opens on the team's picture. */
  readonly hasAgent: boolean;
  /** Undefined if the lab has no hints. */
  readonly onHints: (() => void) | undefined;
}

function FailureCard({ stage, failure, files, changedStages, hasAgent, onHints }: FailureProps): ReactNode {
  const session = useSession();
  const [isOpening, setIsOpening] = useState(false);
  const card = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a long table of stages would hide each new cause
  useEffect(() => void card.current?.scrollIntoView({ block: "nearest" }), [failure.cause]);
  const today = changedStages && stageToday(stage, changedStages);
  const label = today === undefined ? "Open the failing run" : "Repeat this run on the current lab";
  const faults = mergeLinkFaults(failure.faults.map((text) => ({ text }))).map(({ text }) => text);
  const open = (): void => {
    if (isOpening) return;
    setIsOpening(true);
    void openFailure(session, failure, files, { stage: (today ?? stage).id, hasAgent }).finally(() =>
      setIsOpening(false),
    );
  };
  return (
    <section
      className="callout callout-danger lab-failure"
      ref={card}
      aria-label={`Failure in ${stage.title}`}
    >
      <p className="hint">Stage “{stage.title}” failed.</p>
      <p className="lab-cause">{failure.cause}</p>
      <p className="hint">Required: {failure.title}</p>
      <div className="control-row">
        <Button onPress={open}>{isOpening ? "Opening…" : label}</Button>
        {onHints && <Button onPress={onHints}>Go to the hints</Button>}
      </div>
      {today && <p className="hint">{changeNote(stage, today)}</p>}
      <p className="hint">{faultsOf(failure)}</p>
      {faults.length > 0 && <p className="lab-faults data">{faults.join("\n")}</p>}
    </section>
  );
}
