/** The Consensus page: the decisions in the Raft log, which server has them, and what a failed leader does to them. */

import { type CSSProperties, type ReactNode, use } from "react";
import type { ConsensusBallot, ConsensusElection, ConsensusTerm } from "#worker/assigns/raft-log.ts";
import type { Action } from "#worker/protocol.ts";
import type { PageProps } from "../../../page.ts";
import { useWidth } from "../../../parts/charts/use-width.ts";
import { Card, Grid, Page } from "../../../parts/page.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "../../../parts/picture/contract.ts";
import { ReadOnlyRun } from "../../../parts/picture/page-topic.tsx";
import { type PlainColumn, PlainTable } from "../../../parts/plain-table.tsx";
import { PlayButton, useRunCommands, withWhy } from "../../../parts/story-actions.tsx";
import { PageIntro, StoryCards } from "../../../parts/story-cards.tsx";
import { type Column, Table } from "../../../parts/table.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { EmptyState } from "../../../parts/widgets/empty-state.tsx";
import { formatCount, formatDuration, formatTime } from "../../../parts/widgets/format.ts";
import { useMedia } from "../../../parts/widgets/use-media.ts";
import { usePush } from "../../../parts/widgets/use-push.ts";
import { uiStore, useRun } from "../../../state/hooks.ts";
import { pagesOf } from "../../../state/navigation/index.ts";
import { type Params, setPage, setParams } from "../../../state/ui-store.ts";
import { RevealedDetails } from "../../shared/ui/revealed-details.tsx";
import {
  type DecisionLog,
  LISTED_ENTRIES,
  type ListedEntry,
  type ListedServer,
  type LogColumn,
  type LogLists,
} from "../view/consensus-assigns.ts";
import { crashAction, cutAction, type LogAction } from "./consensus-actions.ts";
import { cardsOf, violatesRaft } from "./consensus-cards.ts";
import { ConsensusPicture, describeColumn } from "./consensus-picture.tsx";
import "./consensus.css";

const INTRO =
  "Every node keeps the same list of decisions, the Raft log, and a majority must store each one.";

/** In a narrower card, the words of ten entries do not fit side by side. */
const HORIZONTAL_MIN_PX = 900;

export function PageComponent(page: PageProps<"decision-log">): ReactNode {
  const { log, lists } = page.assigns;
  const push = usePush(page);
  const commands = useRunCommands();
  const hasLog = useRun((run) => pagesOf(run).includes("decision-log"));
  const other = use(ReadOnlyRun);
  const isViolated = useRun((run) => violatesRaft(other ?? run)) === true;
  if (log === null)
    return (
      <Page label="Consensus">
        <PageIntro text={INTRO} />
        {hasLog ? (
          <EmptyState
            title="No Raft server is running"
            reason="Each server's log appears here when it starts."
          />
        ) : (
          <EmptyState title="This scenario has no replicated log" reason="Open a Raft scenario to see one." />
        )}
      </Page>
    );
  const buttonOf = ({ label, inputs }: LogAction, isPrimary: boolean): ReactNode => {
    const press = (): void => {
      push({ proposal: "" });
      const now = commands?.();
      if (inputs.length > 1)
        now?.plan(inputs.map(({ atUs, action }) => ({ atUs: now.nowUs + 1 + atUs, action })));
      else for (const { action } of inputs) page.act(action);
    };
    return (
      <PlayButton
        {...{ label, isPrimary }}
        leavesClock={inputs.length > 1}
        onPress={inputs.length === 0 ? null : press}
      />
    );
  };
  return (
    <Page label="Consensus">
      <PageIntro text={INTRO}>
        {buttonOf(cutAction(log), log.hasCut)}
        {buttonOf(crashAction(log), !log.hasCut)}
      </PageIntro>
      <StoryCards cards={withWhy(cardsOf(log, isViolated), log.story?.election?.event, page.select)} />
      <LogCard {...{ page, log, push }} />
      {lists && (
        <RevealedDetails label="Every entry, term and vote">
          <ConsensusLists {...{ lists, push }} act={page.act} />
        </RevealedDetails>
      )}
    </Page>
  );
}

interface LogCardProps {
  readonly page: PageProps<"decision-log">;
  readonly log: DecisionLog;
  readonly push: ReturnType<typeof usePush>;
}

function LogCard({ page: { params, select, playing, drawTimeUs }, log, push }: LogCardProps): ReactNode {
  const { ref, width } = useWidth<HTMLDivElement>();
  const hasDecisions = useRun((run) => pagesOf(run).includes("coordination"));
  const isVertical = width > 0 && width < HORIZONTAL_MIN_PX;
  const isListed = params["list"] === "all";
  const onColumn = ({ proposal, to }: LogColumn): void => {
    if (proposal === null || !hasDecisions) {
      push({ list: "all", to });
      return;
    }
    setParams(uiStore, "coordination", { ...uiStore.getState().params.coordination, proposal });
    setPage(uiStore, "coordination");
  };
  const isTouch = useMedia("(pointer: coarse)");
  const committed = log.columns.filter(({ isCommitted }) => isCommitted).length;
  const style = { "--servers": log.servers.length, "--committed": committed } as CSSProperties;
  return (
    <div className="part-card decision-log" ref={ref} data-vertical={isVertical} style={style}>
      <ConsensusPicture
        {...{ log, isVertical, isTouch, onColumn, playing, drawTimeUs }}
        onServer={select}
        isFluid
      />
      <button
        type="button"
        className="link-button log-every-entry"
        aria-expanded={isListed}
        onClick={() => push({ list: isListed ? "" : "all", to: 0, term: 0 })}
      >
        Every entry, term and vote
      </button>
    </div>
  );
}

// The Consensus page as a figure, with the parameter `picture = log`. Without it, an embed shows the whole page.

function outcomeOf(log: DecisionLog, isViolated: boolean): TopicOutcome {
  if (log.story === null && log.leader !== null) {
    const newest = log.columns.findLast(({ proposal }) => proposal !== null);
    return { tone: "neutral", text: newest ? describeColumn(newest, log) : `${log.leader} is the leader.` };
  }
  const cards = cardsOf(log, isViolated);
  const last = cards.at(-1)?.tone;
  return {
    tone: last === "problem" ? "bad" : last === "good" || last === "warning" ? last : "pending",
    text: cards.map(({ title }) => title).join(" "),
  };
}

export function topicOf(input: TopicInput<"decision-log">): TopicParts | null {
  const { assigns, params, run, plan, playing, drawTimeUs } = input;
  const { log } = assigns;
  if (params["picture"] !== "log" || log === null) return null;
  const { label, inputs } = crashAction(log);
  const press = (): void => plan(inputs.map(({ atUs, action }) => ({ atUs: run.nowUs + 1 + atUs, action })));
  return {
    outcome: outcomeOf(log, violatesRaft(run)),
    action: { label, onPress: inputs.length === 0 ? undefined : press, leavesClock: true },
    picture: <ConsensusPicture {...{ log, playing, drawTimeUs }} isVertical />,
  };
}

// The lists below the Consensus picture: every entry, every term with the votes of its election, and the servers' state.

interface ListsProps {
  readonly lists: LogLists;
  readonly push: (change: Params) => void;
  readonly act: (action: Action) => void;
}

function describeCommit({ isCommitted, committedUs, isConflicting }: ListedEntry): string {
  if (isCommitted) return committedUs === null ? "yes" : formatTime(committedUs);
  return isConflicting ? "no: the leader has another entry" : "not yet";
}

const ENTRY_COLUMNS: readonly PlainColumn<ListedEntry>[] = [
  { title: "Index", cell: ({ index }) => index },
  { title: "Term", cell: ({ term }) => term },
  { title: "Content", cell: ({ text }) => text, cellClassName: "log-content" },
  { title: "Stored on", cell: ({ holders }) => holders.join(" ") },
  { title: "Committed", cell: describeCommit },
];

const timeColumn = (
  title: string,
  value: (term: ConsensusTerm) => number | null,
  format: (us: number) => string,
): Column<ConsensusTerm> => ({
  ...{ title, value, numeric: true },
  render: (term) => {
    const us = value(term);
    return us === null ? "–" : format(us);
  },
});

const TERM_COLUMNS: readonly Column<ConsensusTerm>[] = [
  { title: "Term", value: ({ term }) => term, widthPx: 76 },
  {
    title: "Leader",
    value: ({ leader, candidates }) => leader ?? (candidates.length > 1 ? "split vote" : "no winner"),
    widthPx: 90,
  },
  timeColumn("No heartbeat", ({ waitedUs }) => waitedUs, formatDuration),
  timeColumn("Elected", ({ electedUs }) => electedUs, formatTime),
  timeColumn("Led until", ({ untilUs }) => untilUs, formatTime),
];

const ANSWERS: Readonly<Record<ConsensusBallot["answer"], string>> = {
  granted: "yes",
  refused: "no",
  none: "no reply",
};

function ConsensusLists(props: ListsProps): ReactNode {
  const { terms, election } = props.lists;
  return (
    <>
      <Entries {...props} />
      <Grid columnMinPx={540}>
        <Card title="Terms" hint="Select a term to see its votes.">
          <Table
            label="Terms, newest first"
            columns={TERM_COLUMNS}
            rows={terms}
            rowId={({ term }) => String(term)}
            selected={String(election?.term)}
            onSelect={({ term }) => props.push({ term: term === terms[0]?.term ? 0 : term })}
            empty="No election timeout has expired yet."
          />
        </Card>
        {election && <Votes election={election} />}
      </Grid>
      <Servers {...props} />
    </>
  );
}

/** A table wider than its card scrolls sideways. */
function Scrolling({ label, children }: { readonly label: string; readonly children: ReactNode }): ReactNode {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="log-list ruled" aria-label={label} tabIndex={0}>
      {children}
    </section>
  );
}

function Entries({ lists: { entries, from, to, first, last }, push }: ListsProps): ReactNode {
  const show = (index: number): void => push({ to: index >= last ? 0 : Math.max(1, index) });
  const action = (
    <form
      className="control-row log-paging"
      onSubmit={(event) => {
        event.preventDefault();
        show(Number(new FormData(event.currentTarget).get("index")) || last);
      }}
    >
      <input name="index" type="number" min={1} aria-label="Go to index" placeholder="Go to index" />
      <Button disabled={from <= first} onPress={() => show(from - 1)}>
        Older
      </Button>
      <Button disabled={to >= last} onPress={() => show(to + LISTED_ENTRIES)}>
        Newer
      </Button>
      <Button disabled={to >= last} onPress={() => show(last)}>
        Newest
      </Button>
    </form>
  );
  const compacted =
    first > 1 ? ` Those before ${formatCount(first)} are in a snapshot; rewind to see them.` : "";
  return (
    <Card
      title="Entries"
      hint={`${formatCount(from)} to ${formatCount(to)} of ${formatCount(last)}.${compacted}`}
      action={action}
    >
      <Scrolling key={to >= last ? 0 : to} label="Entries, newest first">
        <PlainTable columns={ENTRY_COLUMNS} rows={entries} rowId={({ index, term }) => `${index}.${term}`} />
      </Scrolling>
    </Card>
  );
}

function Votes({
  election: { title, startedUs, rounds },
}: {
  readonly election: ConsensusElection;
}): ReactNode {
  const commands = useRunCommands();
  const rewind = (): void => commands?.().transport({ kind: "seek", us: Math.max(0, startedUs - 1) });
  return (
    <Card
      title="Votes"
      hint={`${title}.`}
      action={commands && <Button onPress={rewind}>Rewind to the election</Button>}
    >
      {rounds.length === 0 && <p>Its messages are no longer in the trace. Rewind and play to see them.</p>}
      {rounds.map(({ candidate, kind, term, atUs, ballots }) => (
        <PlainTable
          key={`${candidate} ${kind} ${atUs}`}
          className="ruled log-votes"
          caption={`${candidate} sent ${kind === "pre_vote" ? "PreVote" : "RequestVote"} for term ${term} at ${formatTime(atUs)}`}
          rows={ballots}
          rowId={({ from }) => from}
          columns={[
            { cell: ({ from }) => from },
            { cell: ({ answer }) => ANSWERS[answer] },
            { cell: ({ why }) => why },
          ]}
        />
      ))}
    </Card>
  );
}

function describeProgress({ progress }: ListedServer): string {
  if (progress === null) return "–";
  const { match, next, mode, isPaused, inFlight } = progress;
  return `${mode}${isPaused ? ", waiting" : ""}: match ${match}, next ${next}, ${inFlight} in flight`;
}

function Servers({ lists: { servers, configuration }, act }: ListsProps): ReactNode {
  const orders = ({ name: target, role }: ListedServer): ReactNode => {
    const order = (kind: "campaign" | "transfer_leadership") =>
      role === "leader" || role === "unknown" ? null : () => act({ kind, target });
    return (
      <div className="log-orders">
        <PlayButton label="Campaign" onPress={order("campaign")} />
        <PlayButton label="Make leader" onPress={order("transfer_leadership")} />
      </div>
    );
  };
  const columns: readonly PlainColumn<ListedServer>[] = [
    { title: "Server", cell: ({ name }) => name },
    { title: "Actions", cell: orders },
    { title: "Role", cell: ({ role }) => (role === "unknown" ? "not running" : role.replace("_", "-")) },
    { title: "Member", cell: ({ membership }) => (membership === "none" ? "no" : membership) },
    { title: "Term", cell: ({ term }) => term },
    { title: "Voted for", cell: ({ votedFor }) => votedFor ?? "–" },
    { title: "Snapshot", cell: ({ snapshotIndex }) => snapshotIndex || "–" },
    { title: "Applied", cell: ({ role, appliedIndex }) => (role === "unknown" ? "–" : appliedIndex) },
    { title: "Commit index", cell: ({ commitIndex }) => commitIndex },
    { title: "Last index", cell: ({ lastIndex }) => lastIndex },
    {
      title: "Requests",
      cell: ({ waiting }) => waiting,
      hint: "Requests of local clients that wait for an answer",
    },
    { title: "Replication progress", cell: describeProgress },
  ];
  const align = (): void => act({ kind: "align_timers", target: "network" });
  return (
    <Card
      title="Servers"
      hint={`Configuration: ${configuration}.`}
      action={
        <Button
          hint="Give all servers the same election timeout, then crash the leader to provoke a split vote"
          onPress={align}
        >
          Align timers
        </Button>
      }
    >
      <Scrolling label="State of each server">
        <PlainTable columns={columns} rows={servers} rowId={({ name }) => name} />
      </Scrolling>
    </Card>
  );
}
