/** The user's request: its way through the cluster, and both JSON bodies. */

import { type ReactNode, useState } from "react";
import { Card } from "../../../web/parts/page.tsx";
import { TimedSequence } from "../../../web/parts/timed-sequence.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import type { ExchangeAssigns } from "../view/exchange.ts";
import type { ServingProps } from "./props.ts";

export function SequenceCard({ exchange }: { readonly exchange: ExchangeAssigns | null }): ReactNode {
  const { lanes = [], messages = [], phases = [] } = exchange ?? {};
  return (
    <Card
      title="Path of your request"
      hint="The gateway admits a request while its pool has room, and calls a replica through a circuit breaker"
    >
      <TimedSequence
        label="Your request"
        {...{ lanes, messages, phases }}
        empty="Ask for a prediction to follow its first request."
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

export function BodiesCard({
  assigns: { prediction, exchange },
  act,
}: Pick<ServingProps, "assigns" | "act">): ReactNode {
  // An edit lasts until another request replaces the one that it was made on.
  const [draft, setDraft] = useState<{ readonly of: string; readonly text: string } | null>(null);
  const { request = "", answer = null } = exchange ?? {};
  const text = draft?.of === request ? draft.text : formatBody(request);
  const resend = (
    <Button disabled={text === ""} onPress={() => act({ kind: "infer", target: "network", request: text })}>
      Send this JSON
    </Button>
  );
  return (
    <Card title="Request and response" hint="KServe V2; your request as it was first sent" action={resend}>
      <div className="serving-bodies">
        <label>
          {`POST /v2/models/${prediction.inputs.modelName}/infer`}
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
