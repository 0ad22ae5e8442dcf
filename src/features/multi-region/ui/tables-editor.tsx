/** Edits the placement and the tables as text, which can be pasted from a spreadsheet. */

import { type ReactNode, type SyntheticEvent, useState } from "react";
import { Card, Grid } from "../../../web/parts/page.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { reopenWith } from "../../../web/state/reopen-with.ts";
import type { MultiRegionParameters } from "../feature.ts";
import { readLayout } from "../layout.ts";
import { compact, LATENCY_COLUMNS, PRICE_COLUMNS, rowsOf } from "../tables.ts";
import "../../../web/parts/form.css";

const FIELDS = [
  { name: "placement", label: "Zones of n1, n2, … (a shorter list repeats)", rows: 1 },
  { name: "clientRegion", label: "Region of the client", rows: 1 },
  { name: "latency", label: `Latency: ${LATENCY_COLUMNS}`, rows: 10 },
  { name: "prices", label: `Prices in $: ${PRICE_COLUMNS}`, rows: 10 },
] as const;

function asLines(text: string): string {
  return rowsOf(text)
    .map((cells) => cells.join(" "))
    .join("\n");
}

export function TablesEditor({ parameters }: { readonly parameters: MultiRegionParameters }): ReactNode {
  const session = useSession();
  const [drafts, setDrafts] = useState<Readonly<Record<string, string>>>({});
  const [problem, setProblem] = useState<string | null>(null);
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    const layout = readLayout({ ...parameters, ...drafts });
    setProblem(layout.ok ? null : layout.error);
    if (!layout.ok) return;
    void reopenWith(
      session,
      Object.fromEntries(Object.entries(drafts).map(([name, text]) => [name, compact(text)])),
    );
    setDrafts({});
  };
  return (
    <Card
      title="Placement and tables"
      hint="The default prices and latencies are made-up examples. Enter your own."
    >
      <form className="part-form" aria-label="Edit the placement and the tables" onSubmit={submit}>
        <Grid columnMinPx={420}>
          {FIELDS.map(({ name, label, rows }) => (
            <label key={name} className="regions-editor">
              {label}
              <textarea
                rows={rows}
                spellCheck={false}
                value={drafts[name] ?? asLines(String(parameters[name]))}
                onChange={({ target }) => setDrafts({ ...drafts, [name]: target.value })}
              />
            </label>
          ))}
        </Grid>
        {problem === null ? null : (
          <p className="part-form-error" role="alert">
            {problem}
          </p>
        )}
        <div className="control-row part-form-buttons">
          <button type="submit" className="button button-primary">
            Apply and restart
          </button>
        </div>
      </form>
    </Card>
  );
}
