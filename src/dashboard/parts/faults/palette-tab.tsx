/**
 * The tab for choosing a fault, filling in its parameters and previewing its description. The fault is injected now, at a
 * given time, or on each thing selected next (paint mode).
 */

import { useEffect, useRef, useState } from "react";
import { listCures } from "#analysis/faults/fault.ts";
import type { FaultFacade, FaultFacts } from "#worker/fault-facade.ts";
import { runStore, uiStore, useAssigns, useRun, useUi } from "../../state/hooks.ts";
import { exactNowUs } from "../../state/scrubbing.ts";
import { useSession } from "../../state/session-context.tsx";
import { addNotice } from "../../state/ui-store.ts";
import { Button } from "../widgets/button.tsx";
import { type Draft, draftOf, EXAMPLE, type Fault, fits, meaningOf } from "./draft.ts";
import { FaultFields } from "./fault-fields.tsx";

type Family = FaultFacts["family"];
const FAMILIES: readonly (readonly [Family, string])[] = [
  ["network", "Network"],
  ["node", "Node"],
  ["process", "Process"],
  ["storage", "Storage"],
  ["load", "Load"],
  ["custom", "Your actions"],
];

export function PaletteTab({ facade }: { readonly facade: FaultFacade }) {
  const hasCustom = facade.faults.some((fault) => fault.family === "custom");
  const [family, setFamily] = useState<Family>(hasCustom ? "custom" : "network");
  const [draft, setDraft] = useState<Draft | null>(null);
  const wanted = useUi((state) => state.wantedFault);
  const kinds = useRun((run) => run.actionKinds);
  const faults = facade.faults.filter(({ id }) => kinds?.includes(id) ?? true);
  useEffect(() => {
    const fault = facade.faults.find(({ id }) => id === wanted);
    if (fault === undefined) return;
    setFamily(fault.family);
    setDraft(firstDraft(fault));
    if (runStore.getState().assigns.run?.actionKinds?.includes(fault.id) === false)
      addNotice(uiStore, "info", `This scenario does not support “${fault.title}”.`);
    uiStore.setState({ wantedFault: null });
  }, [facade, wanted]);
  const show = (value: Family) => {
    setFamily(value);
    setDraft(null);
  };
  return (
    <>
      <Cures />
      <fieldset className="break-families">
        <legend className="visually-hidden">Fault category</legend>
        {FAMILIES.filter(([value]) => hasCustom || value !== "custom").map(([value, title]) => (
          <Button key={value} pressed={value === family} onPress={() => show(value)}>
            {title}
          </Button>
        ))}
      </fieldset>
      {faults.some((fault) => fault.family === family) ? null : (
        <p className="hint">This scenario has no faults of this kind.</p>
      )}
      <ul className="break-list" aria-label="Faults">
        {faults
          .filter((fault) => fault.family === family)
          .map((fault) => (
            <li key={fault.id}>
              <button
                type="button"
                className="row-button break-fault"
                aria-expanded={fault.id === draft?.fault.id}
                onClick={() => setDraft(fault.id === draft?.fault.id ? null : firstDraft(fault))}
              >
                <span className="break-fault-title">{fault.title}</span>
                <span className="hint">{fault.what}</span>
              </button>
              {fault.id === draft?.fault.id ? (
                <FaultForm facade={facade} draft={draft} onChange={setDraft} />
              ) : null}
            </li>
          ))}
      </ul>
    </>
  );
}

/** A button for each fault that stands, in a run of any scenario. */
function Cures() {
  const session = useSession();
  const cures = listCures(useRun((run) => run.faults) ?? []);
  if (cures.length === 0) return null;
  return (
    <ul className="break-list" aria-label="Faults that are on">
      {cures.map(({ title, label, action }) => (
        <li key={JSON.stringify(action)} className="break-cure">
          <span>{label}</span>
          <Button onPress={() => void session.act(action)}>{title}</Button>
        </li>
      ))}
    </ul>
  );
}

function firstDraft(fault: FaultFacts): Draft {
  return draftOf(fault, uiStore.getState().selection, runStore.getState().assigns.run?.variables);
}

const CLASS_OF = {
  said: "slab break-sentence",
  missing: "hint",
  wrong: "slab error-text break-problem",
} as const;

interface FaultFormProps {
  readonly facade: FaultFacade;
  readonly draft: Draft;
  readonly onChange: (draft: Draft) => void;
}

function FaultForm({ facade, draft, onChange }: FaultFormProps) {
  const nowUs = useRun((run) => run.nowUs) ?? 0;
  const happen = useHappen(facade);
  const [isPainting, setIsPainting] = useState(false);
  const selection = useUi((state) => state.selection);
  const meaning = meaningOf(facade, draft, nowUs);
  const { fault } = draft;
  const form = useRef<HTMLElement>(null);
  useEffect(() => {
    form.current?.scrollIntoView?.({ block: "nearest" });
  }, []);
  const canPaint = fault.target === "node" || fault.target === "link" || fault.target === "process";
  usePainting(isPainting && canPaint, facade, draft, happen);
  return (
    <section className="break-form" ref={form} aria-label={fault.title}>
      <FaultFields facade={facade} draft={draft} onChange={onChange} />
      {fits(fault, selection) && selection !== draft.target ? (
        <Button onPress={() => onChange({ ...draft, target: selection ?? "" })}>
          Use selection: {selection}
        </Button>
      ) : null}
      <p className={CLASS_OF[meaning.ok ? "said" : meaning.isUnfinished ? "missing" : "wrong"]} role="status">
        {meaning.ok ? meaning.sentence : meaning.error}
      </p>
      <div className="control-row">
        <Button
          variant="primary"
          disabled={!meaning.ok}
          onPress={() => {
            if (meaning.ok) void happen(meaning.value);
          }}
        >
          {meaning.ok && meaning.value.atUs !== null ? "Add to plan" : "Inject now"}
        </Button>
        {canPaint ? (
          <Button
            pressed={isPainting}
            hint={`Inject this fault into every ${fault.target} you select: ${EXAMPLE[fault.target]}`}
            onPress={() => setIsPainting(!isPainting)}
          >
            {isPainting ? `Click to inject: select a ${fault.target}` : "Click to inject"}
          </Button>
        ) : null}
      </div>
    </section>
  );
}

/** Returns a function that injects a fault now or adds it to the plan. */
function useHappen(facade: FaultFacade): (fault: Fault) => Promise<void> {
  const session = useSession();
  const inputs = useAssigns("timeline", (timeline) => timeline.inputs);
  return async ({ action, atUs, forUs }) => {
    if (atUs === null) {
      await session.act(action, forUs ?? undefined);
      return;
    }
    const nowUs = exactNowUs(runStore.getState()) ?? 0;
    const coming = (inputs ?? []).filter((input) => input.atUs > nowUs);
    const planned = facade.compile([{ atUs, action, ...(forUs !== null && { forUs }) }]);
    const all = [...coming, ...planned].sort((a, b) => a.atUs - b.atUs);
    if (await session.plan(all)) addNotice(uiStore, "info", "Added to the plan.");
  };
}

/** While painting, every newly selected thing of the right kind gets the fault. */
function usePainting(
  isOn: boolean,
  facade: FaultFacade,
  draft: Draft,
  happen: (fault: Fault) => Promise<void>,
): void {
  useEffect(() => {
    if (!isOn) return;
    return uiStore.subscribe(({ selection }, before) => {
      if (selection === before.selection || !fits(draft.fault, selection)) return;
      const meaning = meaningOf(facade, { ...draft, target: selection ?? "", at: "" }, 0);
      if (meaning.ok) void happen(meaning.value);
      else addNotice(uiStore, "problem", meaning.error);
    });
  }, [isOn, facade, draft, happen]);
}
