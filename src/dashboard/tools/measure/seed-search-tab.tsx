/** Seed search: finds a seed whose random faults violate an invariant, and shrinks the failure. */
import { type FormEvent, type ReactNode, useId, useState } from "react";
import { useStore } from "zustand";
import type { FaultRate, SeedResult } from "#analysis/experiments/order.ts";
import type { SeededBug } from "#analysis/seeded-bug.ts";
import { pluralize } from "#beam/base/index.ts";
import { Button } from "../../parts/widgets/button.tsx";
import { formatCount, formatNumber, formatTime } from "../../parts/widgets/format.ts";
import { counted } from "../../parts/widgets/words.ts";
import { experimentStore, type SeedSearchRun, type ShrinkRun } from "../../state/experiment-store.ts";
import { useRun } from "../../state/hooks.ts";
import { parseSeed } from "../../state/url-state.ts";
import { closeOnPhone, writeInputs } from "./messages.ts";
import { ProgressRow } from "./progress-row.tsx";

export function SeedSearchTab() {
  const hunt = useStore(experimentStore, (state) => state.hunt);
  return (
    <>
      <SeedSearchForm />
      {hunt === null ? null : <SeedSearchOutcome hunt={hunt} />}
    </>
  );
}

function SeedSearchOutcome({ hunt }: { readonly hunt: SeedSearchRun }) {
  const { status, request, progress } = hunt;
  const { seeds, events, others, found, whyInconclusive } = progress;
  const nothingFound = whyInconclusive === undefined ? "no violation" : "search failed";
  const verdict = found === null ? nothingFound : `seed ${found.seed} fails`;
  const elsewhere = others === 0 ? "" : `, a different invariant was violated in ${formatCount(others)}`;
  const ending = status === "stopped" ? ", stopped" : "";
  const text = `${counted(seeds, "seed")}, ${formatNumber(events, "events")}, ${verdict}${elsewhere}${ending}`;
  const share = found === null ? seeds / request.count : 1;
  return (
    <>
      <ProgressRow label="Seed search" share={share} text={text} isRunning={status === "running"} />
      {whyInconclusive === undefined ? null : (
        <p className="measure-problem" role="alert">
          These seeds prove nothing, because {whyInconclusive}.
        </p>
      )}
      {found === null ? null : <FoundRun found={found} seededBug={request.seededBug} />}
    </>
  );
}

// The form of a seed search: the invariant, an optional seeded bug, the fault rate and the seed range.

const COUNTS = [100, 1_000, 10_000] as const;

function SeedSearchForm() {
  const id = useId();
  const facade = useStore(experimentStore, (state) => state.facade);
  const isRunning = useStore(experimentStore, (state) => state.hunt?.status === "running");
  const { settings, change } = useSettings();
  const { checker, seededBug: bugId, strikes, first, count } = settings;
  const [problem, setProblem] = useState<string | null>(null);
  const seededBug = facade?.defects.find((known) => known.id === bugId);
  const scenario = useScenario(bugId, seededBug?.scenario);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const seed = parseSeed(first);
    if (typeof seed === "string") return setProblem(seed);
    setProblem(null);
    if (scenario === null) return;
    const what = { checker: checker === ANY ? null : checker, seededBug: seededBug?.id ?? null, strikes };
    void experimentStore.getState().verbs?.hunt({ scenario, first: seed, count, ...what });
  };
  const plant = (chosen: string) => {
    const finds = facade?.defects.find((known) => known.id === chosen)?.checker;
    change({ seededBug: chosen, checker: finds ?? ANY });
  };
  return (
    <form className="measure-form" onSubmit={submit}>
      <p className="hint measure-what">
        Each seed runs 8 s with random faults, then 4 s without, in which the cluster must recover. All
        invariants are checked after every event. Scenario: {scenario ?? "none open yet"}.
      </p>
      <CheckerSelect value={checker} onChange={(chosen) => change({ checker: chosen })} />
      <BugSelect value={bugId} onChange={plant} defects={facade?.defects ?? []} />
      {seededBug === undefined ? null : <p className="hint measure-what">{seededBug.description}</p>}
      <FaultRateSelect value={strikes} onChange={(chosen) => change({ strikes: chosen })} />
      <label htmlFor={`${id}-first`}>First seed</label>
      <input
        id={`${id}-first`}
        className="data"
        inputMode="numeric"
        autoComplete="off"
        size={8}
        value={first}
        aria-invalid={problem !== null}
        onChange={(event) => change({ first: event.currentTarget.value })}
      />
      <label htmlFor={`${id}-count`}>At most</label>
      <select
        id={`${id}-count`}
        value={count}
        onChange={(event) => change({ count: Number(event.currentTarget.value) })}
      >
        {COUNTS.map((choice) => (
          <option key={choice} value={choice}>
            {formatCount(choice)} seeds
          </option>
        ))}
      </select>
      <button type="submit" className="button button-primary" disabled={facade === null || isRunning}>
        Search seeds
      </button>
      {problem === null ? null : (
        <p className="measure-problem" role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}

function useSettings() {
  const [settings, setSettings] = useState({
    checker: ANY,
    seededBug: NONE,
    strikes: "many" as FaultRate,
    first: "1",
    count: COUNTS[0] as number,
  });
  const change = (part: Partial<typeof settings>): void => setSettings({ ...settings, ...part });
  return { settings, change };
}

/** The scenario to search: the seeded bug's own, unless the open run has that bug already. */
function useScenario(seededBug: string, ofBug: string | undefined): string | null {
  const open = useRun((run) => run.scenario);
  const hasBug = useRun((run) => run.defects.includes(seededBug));
  return hasBug ? open : (ofBug ?? open);
}

// The labelled select fields of the seed search form.

/** Any invariant; no seeded bug. */
const ANY = "";
const NONE = "";

const FAULT_RATES: Readonly<Record<FaultRate, string>> = {
  many: "Many: several a second",
  few: "Few: one every few seconds",
  none: "None: only the scenario’s scripted faults",
};

interface ChoiceProps<T extends string> {
  readonly value: T;
  readonly onChange: (value: T) => void;
}

/** Lists the open run's invariants, plus the chosen seeded bug's even if the open scenario lacks it. */
function CheckerSelect(props: ChoiceProps<string>) {
  const invariants = useRun((run) => run.invariants) ?? {};
  const { value } = props;
  const isKnown = value === ANY || invariants[value] !== undefined;
  return (
    <Labelled label="Invariant" {...props}>
      <option value={ANY}>Any</option>
      {Object.entries(invariants).map(([checker, { title }]) => (
        <option key={checker} value={checker}>
          {title}
        </option>
      ))}
      {isKnown ? null : <option value={value}>{value}</option>}
    </Labelled>
  );
}

function BugSelect({ defects, ...props }: ChoiceProps<string> & { readonly defects: readonly SeededBug[] }) {
  return (
    <Labelled label="Seeded bug" {...props}>
      <option value={NONE}>None</option>
      {defects.map(({ id }) => (
        <option key={id} value={id}>
          {id}
        </option>
      ))}
    </Labelled>
  );
}

function FaultRateSelect(props: ChoiceProps<FaultRate>) {
  return (
    <Labelled label="Random faults" {...props}>
      {Object.entries(FAULT_RATES).map(([choice, words]) => (
        <option key={choice} value={choice}>
          {words}
        </option>
      ))}
    </Labelled>
  );
}

interface LabelledProps<T extends string> extends ChoiceProps<T> {
  readonly label: string;
  readonly children: ReactNode;
}

function Labelled<T extends string>({ label, value, onChange, children }: LabelledProps<T>) {
  const id = useId();
  return (
    <>
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => onChange(event.currentTarget.value as T)}>
        {children}
      </select>
    </>
  );
}

// The result of a seed search, with buttons to open it, shrink it and open the shrunk run.

const open = (form: "whole" | "shrunk") => {
  void experimentStore.getState().verbs?.openFound(form);
  closeOnPhone();
};

function FoundRun({ found, seededBug }: { readonly found: SeedResult; readonly seededBug: string | null }) {
  const shrink = useStore(experimentStore, (state) => state.shrink);
  const { violation, seed, inputs } = found;
  if (violation === null) return null;
  const isShrinking = shrink?.status === "running";
  return (
    <section className="slab measure-found" aria-label="Failing run">
      <p role="status">
        <strong>Seed {seed}</strong> violates <span className="data">{violation.checker}</span> at{" "}
        {formatTime(violation.atUs)}{" "}
        {inputs.length === 0 ? "without any input" : `after ${writeInputs(inputs.length)}`}: {violation.text}.
      </p>
      {seededBug === null ? null : (
        <p className="measure-planted">
          This run has a seeded bug: <span className="data">{seededBug}</span>.
        </p>
      )}
      <div className="control-row">
        <Button onPress={() => open("whole")}>Open just before the violation</Button>
        {inputs.length === 0 || shrink?.status === "done" ? null : (
          <Button disabled={isShrinking} onPress={() => void experimentStore.getState().verbs?.shrink()}>
            Shrink inputs
          </Button>
        )}
      </div>
      {shrink === null ? null : <Shrinking shrink={shrink} />}
    </section>
  );
}

function Shrinking({ shrink }: { readonly shrink: ShrinkRun }) {
  const { from, progress, status, result } = shrink;
  const left = progress.inputs.length;
  const words = { running: "left so far", done: "needed", stopped: "left when stopped" }[status];
  const text = `${left} of ${writeInputs(from)} ${words}, ${pluralize(progress.tries, "run")} tried`;
  const isRunning = status === "running";
  return (
    <>
      <ProgressRow label="Shrinking" share={isRunning ? null : 1} text={text} isRunning={isRunning} />
      {result?.violation == null ? null : (
        <>
          <ol className="measure-script">
            {result.inputs.map(({ atUs, action }) => (
              <li key={atUs}>
                <span className="data">{formatTime(atUs)}</span> {describe(action)}
              </li>
            ))}
          </ol>
          <p>
            The shrunk run fails at {formatTime(result.violation.atUs)}: {result.violation.text}.
          </p>
          <div className="control-row">
            <Button variant="primary" onPress={() => open("shrunk")}>
              Open the shrunk run
            </Button>
          </div>
        </>
      )}
    </>
  );
}

/** "kill process &lt;n1.3&gt;": the kind with spaces, what it aims at, and its fields. */
function describe(action: SeedResult["inputs"][number]["action"]): string {
  const { kind, target, ...fields } = action;
  const values = Object.entries(fields).map(([name, value]) => `${name} ${String(value)}`);
  return [`${kind.replaceAll("_", " ")} ${target}`, ...values].join(", ");
}
