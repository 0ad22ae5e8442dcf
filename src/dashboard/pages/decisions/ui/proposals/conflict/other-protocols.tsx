/** Where the same run ends up under other protocols. */
import type { ReactNode } from "react";
import { useStore } from "zustand";
import { figureText } from "#analysis/trials/wording.ts";
import type { ComparisonRow } from "#analysis/variants/protocol-comparison.ts";
import { Card } from "../../../../../parts/page.tsx";
import { valueText } from "../../../../../parts/variables/variable-values.ts";
import { useRunState } from "../../../../../state/hooks.ts";
import type { Conflict, CoordinationData } from "../../../view/proposals/assigns.ts";
import { CompareButton, useIsMeasured } from "../comparison-card.tsx";
import { batch, subjectStore } from "../comparison-store.ts";
import { PROTOCOL_TEXT, SHORT_RULES } from "../protocol-text.ts";
import { CONTRASTED } from "./recount.tsx";

interface Props {
  readonly data: CoordinationData;
  readonly conflict: Conflict;
}

function figuresOf(
  { data, conflict }: Props,
  { values, levels, missedS, violation }: ComparisonRow,
): readonly (readonly string[])[] {
  return [
    ...data.variables.flatMap(({ spec: { name, initial }, title, isLive }) => {
      const value = values[name] ?? initial;
      return conflict.variables.includes(name) || (isLive && value !== initial)
        ? [[title, valueText(value)]]
        : [];
    }),
    ...conflict.interests.map(({ id, quantity: { name, unit } }) => [
      name,
      levels[id] === undefined ? "not measured" : figureText(levels[id], unit),
    ]),
    ["time with a missed objective", `${missedS} s`],
    ...(violation === null ? [] : [["violated invariant", violation]]),
  ];
}

export function OtherProtocols(props: Props): ReactNode {
  const { data } = props;
  const { results, isRunning, problem } = useStore(batch.store);
  const { subject } = useStore(subjectStore);
  const measured = useIsMeasured(data) ? subject : null;
  const hasOwnCode = useRunState(({ code }) => code !== undefined);
  const protocols = [...new Set([...CONTRASTED, data.protocol])];
  const invitation = hasOwnCode
    ? "Your own code runs under one protocol at a time"
    : "Each repeats this run, with its seed and your inputs";
  return (
    <Card
      title="The same run under other protocols"
      hint={
        measured ? `Measured at each run's end, under the load of that moment. ${measured.text}` : invitation
      }
      action={<CompareButton data={data} only={protocols} />}
    >
      <ul className="decisions-protocols">
        {measured?.protocols.map((protocol) => {
          const [row, isInUse] = [results[protocol], protocol === data.protocol];
          const { name } = PROTOCOL_TEXT[protocol];
          return (
            <li key={protocol} aria-current={isInUse}>
              <p>
                <b>{name}</b> <span className="hint">{SHORT_RULES[protocol]}</span>
              </p>
              {row ? (
                <dl>
                  {figuresOf(props, row).map(([title, figure]) => (
                    <div key={title}>
                      <dt>{title}</dt>
                      <dd>{figure}</dd>
                    </div>
                  ))}
                </dl>
              ) : (
                <p className="hint">{isRunning ? "Running…" : "Stopped"}</p>
              )}
            </li>
          );
        })}
      </ul>
      {measured && problem ? <p role="alert">{problem}</p> : null}
    </Card>
  );
}
