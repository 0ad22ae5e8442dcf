/** The details of the tree's subject: an exit with any reason, its last crash, its supervisor's restart intensity and its incarnations. */
import { type ReactNode, useId } from "react";
import { pluralize, SECOND_US } from "#beam/base/index.ts";
import type {
  Incarnation,
  RestartBudget,
  StoryStep,
  SupervisionFocus,
  SupervisionRow,
} from "#worker/assigns/views.ts";
import type { PageProps } from "../../../page.ts";
import { Card, Grid } from "../../../parts/page.tsx";
import { exitAction } from "../../../parts/picture/supervision/row-actions.ts";
import { PlainTable } from "../../../parts/plain-table.tsx";
import { type Column, Table } from "../../../parts/table.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { formatDuration, formatTime } from "../../../parts/widgets/format.ts";
import { counted } from "../../../parts/widgets/words.ts";

type Select = PageProps<"supervision">["select"];

interface DetailsProps extends Pick<PageProps<"supervision">, "assigns" | "selection" | "select" | "act"> {
  /** Undefined if the subject is gone for good. */
  readonly row: SupervisionRow | undefined;
  readonly reason: string;
  readonly setReason: (reason: string) => void;
}

const REASONS = ["killed", "normal", "shutdown", "oops", "{shutdown, done}"];

const ENDINGS: Readonly<Record<NonNullable<Incarnation["ended"]>, string>> = {
  itself: "",
  stopped: ", stopped by its supervisor",
  supervisor: ", stopped with its supervisor",
  node: ", lost with its node",
};

export function ProcessDetails(props: DetailsProps): ReactNode {
  const { assigns, row, select } = props;
  // The worker answers a selection one frame later.
  const focus = assigns.focus?.row === row?.id ? assigns.focus : null;
  const parent = assigns.rows[row?.parent ?? ""];
  const supervisor = [row, parent].find((one) => one?.kind === "supervisor");
  return (
    <Grid columnMinPx={460}>
      {row && (
        <>
          <ExitCard {...props} {...{ row, focus }} />
          <Card title={`Child specification of ${row.label}`}>
            {describeChildSpec(row, parent).map((line) => (
              <p key={line}>{line}</p>
            ))}
          </Card>
          <Card title="Last crash">
            <Steps steps={focus?.last ?? []} select={select} />
            {focus?.last.length === 0 && <p>{`${row.label} was in none of the recent crashes.`}</p>}
          </Card>
          {supervisor && <IntensityCard {...{ supervisor, select }} giveUps={focus?.giveUps ?? []} />}
          <IncarnationsCard {...{ row, select }} lives={focus?.incarnations ?? []} />
        </>
      )}
      {row === undefined && (
        <Card title="No details">The process is no longer in the tree. Last restart has its exit.</Card>
      )}
      <OrphansCard {...props} />
    </Grid>
  );
}

function ExitCard(
  props: DetailsProps & { readonly row: SupervisionRow; readonly focus: SupervisionFocus | null },
): ReactNode {
  const { row, focus, reason, setReason, act } = props;
  const { pid, label, dueUs } = row;
  const listId = useId();
  const exit = focus?.exit;
  const title = `If ${label} exits now`;
  if (pid === null)
    return (
      <Card title={title}>
        <p>{`It is not running.${dueUs === null ? "" : ` Its restart is due at ${formatTime(dueUs)}.`}`}</p>
      </Card>
    );
  return (
    <Card title={title}>
      <div className="control-row">
        <label>
          Exit reason{" "}
          <input
            className="data"
            list={listId}
            value={reason}
            placeholder="killed"
            spellCheck={false}
            autoComplete="off"
            onChange={(event) => setReason(event.currentTarget.value)}
          />
        </label>
        <datalist id={listId}>
          {REASONS.map((one) => (
            <option key={one} value={one} />
          ))}
        </datalist>
        <Button
          variant="danger"
          disabled={Boolean(exit?.problem)}
          onPress={() => act(exitAction(pid, reason.trim() || "killed"))}
        >
          {`Exit ${label}`}
        </Button>
      </div>
      {exit?.problem && <p className="error-text">{exit.problem}</p>}
      {exit?.problem === null && (
        <>
          {exit.lines.map((line) => (
            <p key={line}>{line}</p>
          ))}
          <p className="hint">
            {`${exit.explanation} ${exit.orderly ? "Normal exit: a transient child is not restarted." : "Abnormal exit: a transient child is restarted."}`}
          </p>
        </>
      )}
    </Card>
  );
}

/** Each step that has an event opens its causes. */
function Steps({
  steps,
  select,
}: {
  readonly steps: readonly StoryStep[];
  readonly select: Select;
}): ReactNode {
  const describe = ({ text, event }: StoryStep): ReactNode =>
    event === null ? (
      text
    ) : (
      <button type="button" className="link-button link-quiet" onClick={() => select(event)}>
        {text}
      </button>
    );
  return (
    steps.length > 0 && (
      <PlainTable
        className="supervisors-steps"
        rows={steps}
        rowId={({ atUs, text }) => `${atUs} ${text}`}
        columns={[{ cell: ({ atUs }) => formatTime(atUs) }, { cell: describe }]}
      />
    )
  );
}

function IntensityCard(props: {
  readonly supervisor: SupervisionRow;
  readonly giveUps: readonly StoryStep[];
  readonly select: Select;
}): ReactNode {
  const { supervisor, giveUps, select } = props;
  const { budget, label } = supervisor;
  const steps = giveUps.map((step) => ({ ...step, text: `${label} ${step.text}` }));
  return (
    <Card title={`Restart intensity of ${label}`}>
      {budget && <p>{describeBudget(budget, label)}</p>}
      <Steps steps={[...(budget ? listCountedRestarts(budget) : []), ...steps]} select={select} />
    </Card>
  );
}

function describeLife({ pid, bornUs, diedUs, reason, ended, explanation }: Incarnation): string {
  if (diedUs === null) return `${pid} is alive.`;
  const why = reason === null ? "" : `, and exited with reason ${reason}`;
  return `${pid} lived ${formatDuration(diedUs - bornUs)}${why}${ENDINGS[ended ?? "itself"]}. ${explanation ?? ""}`;
}

function IncarnationsCard(props: {
  readonly row: SupervisionRow;
  readonly lives: readonly Incarnation[];
  readonly select: Select;
}): ReactNode {
  const { row, lives, select } = props;
  const steps = lives.map((life) => ({ atUs: life.bornUs, text: describeLife(life), event: life.event }));
  const shown = lives.length < row.lives ? `, of which ${lives.length} are retained` : "";
  return (
    <Card title={`Incarnations of ${row.label}`} hint={`${row.lives} in all${shown}`}>
      <Steps {...{ steps, select }} />
    </Card>
  );
}

type Orphan = readonly [pid: string, name: string | undefined];

const ORPHAN_COLUMNS: readonly Column<Orphan>[] = [
  { title: "Pid", value: ([pid]) => pid },
  { title: "Name", value: ([, name]) => name ?? null },
];

function OrphansCard({ assigns: { orphans, orphanNames }, selection, select }: DetailsProps): ReactNode {
  if (orphans.length === 0) return null;
  return (
    <Card
      title={counted(orphans.length, "unsupervised process", "unsupervised processes")}
      hint="Nothing restarts an orphan after a crash, or stops it at shutdown."
    >
      <Table
        label="Unsupervised processes"
        columns={ORPHAN_COLUMNS}
        rows={orphans.map((pid): Orphan => [pid, orphanNames?.[pid]])}
        rowId={([pid]) => pid}
        selected={selection}
        onSelect={([pid]) => select(pid)}
        visibleRowsMax={6}
        empty=""
      />
    </Card>
  );
}

// A child's specification and a supervisor's restart intensity, in sentences. The terms are those of OTP.

const MEANINGS: Readonly<Record<string, string>> = {
  one_for_one: "only the child that exited is restarted",
  one_for_all: "all children are restarted with the one that exited",
  rest_for_one: "the child that exited and those started after it are restarted",
  simple_one_for_one: "children of one specification are added at run time, and restarted one by one",
  permanent: "it is always restarted",
  transient: "it is restarted only after an abnormal exit",
  temporary: "its supervisor never restarts it",
  brutal_kill: "its supervisor stops it with exit(pid, kill)",
  infinity: "its supervisor waits until it has exited",
  any_significant: "it shuts down when any significant child exits and is not restarted",
  all_significant: "it shuts down when the last significant child exits and is not restarted",
};

function describeChildSpec(row: SupervisionRow, parent: SupervisionRow | undefined): readonly string[] {
  const explain = (field: string, value: string | null | undefined, otherwise = ""): readonly string[] =>
    value == null ? [] : [`${field} ${value}: ${MEANINGS[value] ?? otherwise}.`];
  return [
    ...(parent?.kind === "supervisor" ? [] : ["It has no supervisor."]),
    ...explain("Restart", row.restart),
    ...explain(
      "Shutdown",
      row.shutdown,
      "its supervisor sends exit(pid, shutdown), and kills it after that time",
    ),
    ...(row.significant ? ["It is significant: its exit can shut down its supervisor."] : []),
    ...explain(`Its supervisor ${parent?.label} is`, parent?.strategy),
    ...explain("Its own strategy is", row.strategy),
    ...explain("auto_shutdown", row.autoShutdown),
  ];
}

function describeBudget({ used, max, periodS }: RestartBudget, name: string): string {
  const next =
    used < max
      ? `${name} would give up at restart ${max + 1}.`
      : `At the next restart ${name} gives up: it stops its children and exits with reason shutdown.`;
  return `${used} of ${pluralize(max, "restart")} used within ${periodS} s. ${next}`;
}

/** OTP compares whole seconds, so a restart counts until the end of the second in which its period ends. */
function listCountedRestarts({ restartsUs, periodS }: RestartBudget): readonly StoryStep[] {
  return restartsUs.map((atUs, place) => ({
    atUs,
    text: `Restart ${place + 1} counts until ${formatTime((Math.floor(atUs / SECOND_US) + periodS + 1) * SECOND_US)}.`,
    event: null,
  }));
}
