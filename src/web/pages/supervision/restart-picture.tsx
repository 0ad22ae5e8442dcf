/**
 * A supervision tree with a lifeline beside each process: where it ended, why, and in which order it came back. It is
 * HTML and not a scaled drawing, because a tree may have hundreds of rows with long names.
 *
 * A restart takes microseconds, so the axis is the order of the steps, and a kill is replayed on the wall clock.
 */
import { type CSSProperties, type ReactNode, useEffect, useId, useRef } from "react";
import type { Restart } from "../../../host/assigns/supervision.ts";
import { formatDuration, formatTime } from "../../widgets/format.ts";
import type { Lane } from "./restart-lanes.ts";
import "./restart-picture.css";

interface RestartPictureProps {
  readonly lanes: readonly Lane[];
  readonly restart: Restart | null;
  /** What a crash of the chosen process would do, by process; drawn while there is no restart. */
  readonly forecast: Readonly<Record<string, string>>;
  readonly chosen: string | undefined;
  readonly onChoose: (id: string) => void;
  readonly onCrash: (id: string) => void;
}

const STEP_MS = 650;
const REPLAY_MAX_MS = 4_500;

export function RestartPicture(props: RestartPictureProps): ReactNode {
  const { lanes, restart, forecast, chosen, onChoose, onCrash } = props;
  const group = useId();
  const list = useRef<HTMLOListElement>(null);
  const steps = Math.max(1, ...lanes.flatMap(({ end, startStep }) => [end?.step ?? 0, startStep ?? 0]));
  const stepMs = restart?.steps[0]?.reason === "killed" ? Math.min(STEP_MS, REPLAY_MAX_MS / steps) : 0;
  const guides = guidesOf(lanes);
  const killId = stepMs > 0 ? restart?.id : undefined;
  useEffect(() => {
    const row = list.current?.querySelector<HTMLElement>(killId ? "[data-first=true]" : "[data-chosen=true]");
    if (row) list.current?.scrollTo({ top: row.offsetTop - list.current.clientHeight / 2 });
  }, [killId]);
  return (
    <figure
      className="restarts"
      aria-label="Supervision tree"
      style={{ "--step": `${stepMs}ms`, "--rows": lanes.length } as CSSProperties}
    >
      <p className="restarts-axis">
        <span>Supervisors and their children</span>
        <span>
          {restart === null
            ? "If the selected process crashes"
            : `Steps in order, from ${formatTime(restart.atUs)}; they took ${formatDuration(restart.tookUs)} →`}
        </span>
      </p>
      <ol ref={list}>
        {lanes.map((lane, index) => (
          <li key={lane.id} data-first={lane.id === restart?.steps[0]?.row} data-chosen={lane.id === chosen}>
            <div className="restarts-process">
              {[...(guides.get(lane.id) ?? "")].map((guide, level) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: the position is the level in the tree.
                <i key={level} data-guide={guide} />
              ))}
              <span data-parent={lanes[index + 1]?.parent === lane.id}>
                <label data-kind={lane.kind} data-running={lane.isRunning}>
                  <input
                    type="radio"
                    name={group}
                    checked={lane.id === chosen}
                    onChange={() => onChoose(lane.id)}
                  />
                  {lane.label}
                </label>
              </span>
              <small title={policyOf(lane)}>{policyOf(lane)}</small>
            </div>
            <Lifeline
              key={restart?.id}
              lane={lane}
              steps={steps}
              forecast={restart ? null : (forecast[lane.id] ?? "")}
            />
            <button
              type="button"
              className="restarts-crash"
              aria-label={`Crash ${lane.label} now`}
              tabIndex={-1}
              disabled={!lane.isRunning}
              onClick={() => onCrash(lane.id)}
            >
              Crash
            </button>
          </li>
        ))}
      </ol>
    </figure>
  );
}

const POLICIES: Readonly<Record<string, string>> = {
  dynamic: "starts children on demand",
  permanent: "",
  temporary: "temporary: its supervisor leaves it down",
  transient: "transient: restarted if it crashes",
};

function policyOf({ strategy, restart }: Lane): string {
  const policy = strategy ?? restart ?? "";
  return POLICIES[policy] ?? policy;
}

/** One character per level: a trunk that passes, none, a branch with siblings below (T), or the last branch (L). */
function guidesOf(lanes: readonly Lane[]): ReadonlyMap<string, string> {
  const lastChildren = new Map(lanes.map(({ id, parent }) => [parent, id]));
  const guides = new Map<string, string>();
  for (const { id, parent } of lanes) {
    const above = parent === null ? undefined : guides.get(parent)?.replace("T", "|").replace("L", " ");
    guides.set(id, above === undefined ? "" : above + (lastChildren.get(parent) === id ? "L" : "T"));
  }
  return guides;
}

interface LifelineProps {
  readonly lane: Lane;
  readonly steps: number;
  /** Null while a restart is drawn. */
  readonly forecast: string | null;
}

function Lifeline({
  lane: { end, startStep, isRunning, caption },
  steps,
  forecast,
}: LifelineProps): ReactNode {
  if (end === null)
    return (
      <div className="restarts-life">
        <div className="restarts-line" data-running={isRunning}>
          <span style={{ flexGrow: 1 }} />
          {forecast ? <b data-mark="forecast">{forecast}</b> : null}
          <span style={{ flexGrow: 2 }} />
          <small>{isRunning ? (forecast === null ? "kept running" : "running") : "down"}</small>
        </div>
        {isRunning && caption ? <p data-rule="true">{caption}</p> : null}
      </div>
    );
  const at = (step: number, flexGrow?: number): CSSProperties =>
    ({ "--at": step, flexGrow }) as CSSProperties;
  return (
    <div className="restarts-life">
      <div className="restarts-line">
        <span style={{ flexGrow: end.step }} />
        <b data-mark={end.isOwn ? "crashed" : "stopped"} style={at(end.step)}>
          <i>{end.step}</i> {end.word}
        </b>
        <span data-part="gap" style={at(end.step, (startStep ?? steps + 1) - end.step)} />
        {startStep === null ? null : (
          <>
            <b data-mark="restarted" style={at(startStep)}>
              <i>{startStep}</i> restarted
            </b>
            <span data-part="again" style={at(startStep, steps + 1 - startStep)} />
          </>
        )}
        <small>{startStep !== null ? "new process" : isRunning ? "starting" : "down"}</small>
      </div>
      <p style={at(end.step)} data-own={end.isOwn}>
        {caption}
      </p>
    </div>
  );
}
