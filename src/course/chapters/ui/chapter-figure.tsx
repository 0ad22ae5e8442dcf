/** A figure of the chapter, with its number: live on the screen, and still on paper. */

import {
  type ReactNode,
  use,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import { useStore } from "zustand";
import { Choice } from "#dashboard/parts/choice.tsx";
import { Presses, useCue, useHold } from "#dashboard/parts/figures/clicker.ts";
import { Figure } from "#dashboard/parts/figures/figure.tsx";
import { FigureOutcome, FigureTitle } from "#dashboard/parts/figures/figure-parts.tsx";
import type { FigureHandle } from "#dashboard/parts/figures/handle.ts";
import { PageFrame } from "#dashboard/parts/figures/page-frame.tsx";
import type { Player } from "#dashboard/parts/figures/player.ts";
import { figureSpec } from "#dashboard/parts/figures/spec.ts";
import { LoadFailure } from "#dashboard/parts/loading/load-failure.tsx";
import { useCode } from "#dashboard/parts/loading/use-code.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/contract.ts";
import type { AssignsByView } from "#worker/assigns/views.ts";
import { approveCode, isApproved } from "#worker/sandbox/approval.ts";
import { codeIn } from "#worker/user-code.ts";
import type { FigureBlock, FigureCode } from "../model/chapter.ts";
import { figureNumber } from "../model/contents.ts";
import { whyNoModel, withCodeText } from "../model/figure-code.ts";
import { goalKey } from "../model/progress.ts";
import { useChapter } from "./chapter-context.ts";
import { linkToEmbeddedGoal } from "./chapter-link.ts";
import { changeChapter, courseStore, progressIn } from "./chapter-progress.ts";
import {
  Approval,
  CodeEditor,
  FoldedCode,
  needsApproval,
  useModelRun,
  useNeedsApproval,
} from "./code-editor.tsx";
import { approvedOptions, listNotes } from "./figure-options.ts";
import { GoalExplanation, GoalPanel, PrintedGoal, SOLUTION_PRESS } from "./goal-panel.tsx";
import { readLinkedRun } from "./linked-run.ts";
import { withMaths } from "./maths-view.tsx";
import { Listing, MistakeNote } from "./prose-view.tsx";

interface ChapterFigureProps {
  readonly block: FigureBlock;
  readonly onEnd?: (() => void) | undefined;
}

function handleToCome() {
  let give: (handle: FigureHandle | undefined) => void = () => undefined;
  const handle = new Promise<FigureHandle | undefined>((resolve) => {
    give = resolve;
  });
  return { handle, give };
}

export function ChapterFigure({ block, onEnd }: ChapterFigureProps): ReactNode {
  return (
    <div className="chapter-figure" data-figure={block.id} tabIndex={-1}>
      {block.link !== undefined ? (
        <LinkFigure {...{ block, onEnd }} />
      ) : block.code?.file ? (
        <FileFigure {...{ block, onEnd }} code={block.code} />
      ) : block.code ? (
        <CodeFigure {...{ block, onEnd }} code={block.code} />
      ) : (
        <>
          <StillFigure block={block} />
          <LiveFigure {...{ block, onEnd }} />
        </>
      )}
      {block.goal && <GoalExplanation block={block} goal={block.goal} />}
    </div>
  );
}

/** The reader's work on a goal is kept with their progress. Other edits last until they leave the chapter. */
function useDraft({ id }: FigureBlock, code: FigureCode): readonly [string, (text: string) => void] {
  const { chapter, ownText, isPrinting, isPresented } = useChapter();
  const key = `${ownText === undefined ? "" : "own:"}${goalKey(id)}`;
  const kept = useStore(courseStore, (course) => progressIn(course, chapter.id).code[key]);
  const [edited, setEdited] = useState<string>();
  const keep = (text: string): void =>
    changeChapter(chapter.id, (now) => ({ code: { ...now.code, [key]: text } }));
  const [draft, onChange] = code.solution === undefined || isPresented ? [edited, setEdited] : [kept, keep];
  // The printed picture is that of the chapter's own code.
  return [isPrinting ? code.text : (draft ?? code.text), onChange];
}

function CodeFigure({ block, code, onEnd }: ChapterFigureProps & { readonly code: FigureCode }): ReactNode {
  const { ownText, isPrinting } = useChapter();
  const [draft, onChange] = useDraft(block, code);
  const { text, count, editor, figure } = useModelRun(draft, true);
  const running = useMemo(() => withCodeText(block, text), [block, text]);
  const runInstead = (other: string | undefined): void => {
    if (other === undefined || code.solution === undefined) return;
    onChange(other);
    if (!needsApproval(ownText)) editor.onModel(other);
  };
  useCue(
    use(Presses) >= SOLUTION_PRESS,
    () => runInstead(code.solution),
    () => runInstead(code.text),
  );
  return (
    <>
      <CodeEditor
        original={code.text}
        code={draft}
        figure={block}
        onChange={onChange}
        runsOnPress={text !== draft}
        {...editor}
      />
      <StillFigure block={block} />
      {text === undefined ? (
        <FigureCard block={block}>
          <p className="hint figure-footer">Press Run to see it.</p>
        </FigureCard>
      ) : (
        <LiveFigure
          key={count}
          block={running}
          isRequested={count > 0}
          isEdited={text !== code.text}
          onEnd={onEnd}
          {...figure}
        />
      )}
      {!isPrinting && <FoldedCode title="Show a solution" code={code.solution} />}
    </>
  );
}

/** Several figures share the file, so each only folds it away below its picture. */
function FileFigure({ block, code, onEnd }: ChapterFigureProps & { readonly code: FigureCode }): ReactNode {
  const { isPrinting } = useChapter();
  const isWaiting = useNeedsApproval();
  const cause = whyNoModel(code);
  if (cause !== undefined) return <MistakeNote line={code.line} cause={cause} />;
  return (
    <>
      <StillFigure block={block} />
      {isWaiting ? <ApprovalCard block={block} /> : <LiveFigure {...{ block, onEnd }} />}
      {!isPrinting && <FoldedCode title={code.file} code={code.text} />}
    </>
  );
}

/** Code that the user has run in this tab needs no second approval. */
function LinkFigure({ block, onEnd }: ChapterFigureProps): ReactNode {
  const isWaiting = useNeedsApproval();
  const [lacksPicture, setLacksPicture] = useState(false);
  const { code: run, failure } = useCode(useCallback(() => readLinkedRun(block), [block]));
  const code = run?.ok ? codeIn(run.value.address.parameters) : undefined;
  // The figure and the frame ask for the approval only later, when they open the run.
  useLayoutEffect(() => void (code && !isWaiting && approveCode(code)), [code, isWaiting]);
  if (failure !== undefined) return <LoadFailure subject="The figure" failure={failure} />;
  if (run === undefined) return <FigureLoading />;
  if (!run.ok) return <MistakeNote line={block.lines.scenario} cause={run.error} />;
  if (isWaiting && code !== undefined && !isApproved(code)) return <ApprovalCard block={block} />;
  if (run.value.needsPage || lacksPicture)
    return (
      <FigureCard block={block}>
        <PageFrame address={run.value.address} title={block.title} />
      </FigureCard>
    );
  return (
    <>
      <StillFigure block={block} />
      <LiveFigure {...{ block, onEnd }} onNoPicture={() => setLacksPicture(true)} />
    </>
  );
}

function FigureLoading(): ReactNode {
  useHold(true);
  return <div className="chapter-figure-waiting" />;
}

/** In the place of a live figure. */
function FigureCard({
  block,
  children,
}: {
  readonly block: FigureBlock;
  readonly children: ReactNode;
}): ReactNode {
  const { chapter } = useChapter();
  return (
    <section className="card figure" aria-label={block.title}>
      <FigureTitle label={`Figure ${figureNumber(chapter, block.id)}`} title={withMaths(block.title)} />
      {children}
    </section>
  );
}

function ApprovalCard({ block }: Pick<ChapterFigureProps, "block">): ReactNode {
  const footer = useRef<HTMLDivElement>(null);
  // The button that had the focus disappears with its card.
  const moveFocus = (): void => footer.current?.closest<HTMLElement>(".chapter-figure")?.focus();
  return (
    <FigureCard block={block}>
      <div ref={footer} className="figure-footer">
        <Approval onApproved={moveFocus} />
      </div>
    </FigureCard>
  );
}

const PICTURES = [
  ["rows", "Rows"],
  ["messages", "Messages"],
  ["map", "Map"],
] as const;

/** Below a model's figure: its silent mistakes and its output. Without a goal, also the choice of picture and its service's results. */
function CodeOutput({ player, hasGoal }: { readonly player: Player; readonly hasGoal: boolean }): ReactNode {
  const { output, frame, spec } = useStore(player.store);
  const team = spec.page === "team" ? (frame?.assigns as AssignsByView["team"] | undefined)?.data : undefined;
  const results = hasGoal ? [] : (output?.serviceResults ?? []);
  return (
    <>
      {team && !hasGoal && (
        <div className="figure-footer picture-choice">
          <Choice
            label="Picture"
            value={team.picture}
            options={PICTURES}
            onChange={(picture) => player.setParams({ ...spec.params, picture })}
          />
        </div>
      )}
      {results.length > 0 && (
        <dl className="figure-footer service-results">
          {results.map(({ title, text }) => (
            <div key={title}>
              <dt className="hint">{title}</dt>
              <dd className="number">{text}</dd>
            </div>
          ))}
        </dl>
      )}
      {listNotes(frame?.assigns).map((note) => (
        <p key={note} className="callout callout-warning">
          {note}
        </p>
      ))}
      {output?.text && (
        <div className="program-output">
          <Listing text={output.text} />
        </div>
      )}
    </>
  );
}

/** It is there only while printing, and then hides the live figure after it. */
export function StillFigure({ block }: Pick<ChapterFigureProps, "block">): ReactNode {
  const { chapter, isPrinting, stills } = useChapter();
  const still = stills?.get(block.id);
  if (!isPrinting) return null;
  const goal = block.goal && <PrintedGoal block={block} goal={block.goal} />;
  if (still === undefined) return goal;
  const outcome = { text: still.outcome, tone: still.tone as TopicOutcome["tone"] };
  return (
    <section className="card figure chapter-still" aria-label={block.title}>
      <FigureTitle label={`Figure ${figureNumber(chapter, block.id)}`} title={withMaths(block.title)} />
      <FigureOutcome topic={{ outcome }} />
      {/* biome-ignore lint/security/noDangerouslySetInnerHtml: React wrote this markup, and escaped its text */}
      <div className="figure-picture" dangerouslySetInnerHTML={{ __html: still.picture }} />
      {goal}
    </section>
  );
}

interface LiveFigureProps extends ChapterFigureProps {
  /** The reader has pressed Run, so it comes into view and plays. */
  readonly isRequested?: boolean;
  readonly isEdited?: boolean;
  /** It is not one of the chapter's figures, but belongs to an Elixir block. */
  readonly isUnnumbered?: boolean;
  /** The editor above it shows other code by now, so it stands still until the next Run. */
  readonly isOutdated?: boolean;
  readonly onCompileError?: (problem: string) => void;
  readonly onNoPicture?: () => void;
}

/** It runs the block's code, so render it only once the chapter's code is approved. */
export function LiveFigure(props: LiveFigureProps): ReactNode {
  const { block, onEnd, isRequested = false, isEdited = false, isUnnumbered = false } = props;
  const { isOutdated = false, onCompileError, onNoPicture } = props;
  const { chapter, ownText, figures } = useChapter();
  const { code: options, failure } = useCode(
    useCallback(() => approvedOptions(block, ownText === undefined), [block, ownText]),
  );
  const isBroken = failure !== undefined || options?.ok === false;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a figure that loads at the second attempt has another handle
  const { handle, give } = useMemo(handleToCome, [isBroken]);
  useLayoutEffect(() => {
    if (isUnnumbered) return undefined;
    figures.set(block.id, handle);
    if (isBroken) give(undefined);
    return () => void figures.delete(block.id);
  }, [figures, block, handle, give, isBroken, isUnnumbered]);
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!isRequested) return;
    void handle.then((figure) => {
      root.current?.scrollIntoView({ block: "nearest" });
      return figure?.play();
    });
  }, [handle, isRequested]);
  useEffect(() => {
    if (isOutdated) void handle.then((figure) => figure?.pause());
  }, [handle, isOutdated]);
  const label = isUnnumbered ? undefined : `Figure ${figureNumber(chapter, block.id)}`;
  if (failure !== undefined) return <LoadFailure subject={label ?? "The figure"} failure={failure} />;
  if (options === undefined) return <FigureLoading />;
  if (!options.ok) return <MistakeNote {...options.error} />;
  const ref = (given: FigureHandle | null): void => void (given && give(given));
  const origin = ownText === undefined ? undefined : `${chapter.file}:${block.line}`;
  const { goal } = block;
  const controls = goal && ((player: Player) => <GoalPanel {...{ block, goal, player, isEdited }} />);
  const footer =
    block.code && ((player: Player) => <CodeOutput player={player} hasGoal={goal !== undefined} />);
  const figure = (
    <Figure
      spec={figureSpec(options.value)}
      title={block.title}
      heading={withMaths(block.title)}
      goalLink={goal && (() => linkToEmbeddedGoal(chapter.id, block.id))}
      {...{ label, origin, ref, onEnd, onCompileError, onNoPicture, controls, footer }}
    />
  );
  return block.code ? (
    <div ref={root} className="code-figure">
      <div inert={isOutdated}>{figure}</div>
      {isOutdated && <p role="status">The code has changed. Press Run to see it.</p>}
    </div>
  ) : (
    figure
  );
}
