/** The user's request: its input, the prediction, its way through the cluster, and both JSON bodies. */

import { type ReactNode, useCallback, useState } from "react";
import { percentText } from "../../../engine/base/index.ts";
import { formatUs } from "../../../host/format.ts";
import { MessageSequence } from "../../../web/parts/message-sequence.tsx";
import { Card } from "../../../web/parts/page.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import type { ExchangeAssigns } from "../view/exchange.ts";
import { DigitInput } from "./digit-input.tsx";
import type { ServingProps } from "./props.ts";
import { RowInput } from "./row-input.tsx";

type Props = Pick<ServingProps, "assigns" | "act" | "playing">;

function useSend(act: Props["act"]): (request: string) => void {
  return useCallback((request: string) => act({ kind: "infer", target: "network", request }), [act]);
}

export function PredictCard({ assigns: { inputs, exchange }, act, playing }: Props): ReactNode {
  const { table, examples } = inputs;
  const send = useSend(act);
  return (
    <Card title={table === null ? "Predict a digit" : `Predict ${table.target}`}>
      <div className="serving-predict">
        {table === null ? (
          <DigitInput {...{ examples, send }} />
        ) : (
          <RowInput fields={table.fields} {...{ examples, send }} />
        )}
        <div className="serving-result" role="status" aria-label="Prediction">
          <Prediction {...{ exchange, playing }} />
        </div>
      </div>
    </Card>
  );
}

function Prediction({
  exchange,
  playing,
}: {
  readonly exchange: ExchangeAssigns | null;
  readonly playing: boolean;
}): ReactNode {
  const paused = playing ? null : (
    <p className="part-hint">The run is paused. Press Play to let requests through.</p>
  );
  if (exchange?.answer == null)
    return (
      paused ?? (
        <p className="part-hint">
          {exchange === null ? "The prediction appears here." : "Waiting for the response…"}
        </p>
      )
    );
  const { status, result, warning, latencyUs, servedBy, likeliest } = exchange.answer;
  if (servedBy === null) return <p className="serving-error">{`Error ${status}: ${result}`}</p>;
  return (
    <>
      <strong>{result}</strong>
      {likeliest.map(({ label, probability }) => (
        <div key={label} className="serving-class">
          <span>{label}</span>
          <i style={{ scale: `${probability} 1` }} />
          <span className="number">{percentText(probability)}</span>
        </div>
      ))}
      <p className="part-hint">{`From ${servedBy} in ${formatUs(latencyUs)}`}</p>
      {warning === null ? null : <p className="serving-error">{`Warning: ${warning}.`}</p>}
      {paused}
    </>
  );
}

export function SequenceCard({ exchange }: { readonly exchange: ExchangeAssigns | null }): ReactNode {
  const { lanes = [], messages = [], phases = [] } = exchange ?? {};
  return (
    <Card
      title="Path of your request"
      hint="The gateway calls a replica through a rate limiter, a circuit breaker and a pool"
    >
      <MessageSequence
        label="Your request"
        {...{ lanes, messages, phases }}
        empty="Press Predict to follow a request."
      />
    </Card>
  );
}

/** One line for each field and each tensor. Text that is no JSON object stays as it is. */
function formatBody(text: string): string {
  try {
    if (!text.startsWith("{")) return text;
    const compact = (value: unknown): string =>
      JSON.stringify(value, null, 1).replace(/,\n */g, ", ").replace(/\n */g, "");
    const lines = Object.entries(JSON.parse(text)).map(([key, value]) => {
      const shown = Array.isArray(value)
        ? `[\n${value.map((item) => `    ${compact(item)}`).join(",\n")}\n  ]`
        : compact(value);
      return `  ${JSON.stringify(key)}: ${shown}`;
    });
    return `{\n${lines.join(",\n")}\n}`;
  } catch {
    return text;
  }
}

export function BodiesCard({ assigns: { inputs, exchange }, act }: Omit<Props, "playing">): ReactNode {
  const send = useSend(act);
  // An edit lasts until another request replaces the one that it was made on.
  const [draft, setDraft] = useState<{ readonly of: string; readonly text: string } | null>(null);
  const { request = "", answer = null } = exchange ?? {};
  const text = draft?.of === request ? draft.text : formatBody(request);
  const resend = (
    <Button disabled={text === ""} onPress={() => send(text)}>
      Send this JSON
    </Button>
  );
  return (
    <Card title="Request and response" hint="KServe V2" action={resend}>
      <div className="serving-bodies">
        <label>
          {`POST /v2/models/${inputs.modelName}/infer`}
          <textarea
            value={text}
            spellCheck={false}
            onChange={(event) => setDraft({ of: request, text: event.target.value })}
          />
        </label>
        <label>
          {answer === null ? "Response" : `Response: ${answer.status}`}
          <textarea readOnly={true} value={formatBody(answer?.body ?? "")} />
        </label>
      </div>
    </Card>
  );
}
