/** The cards below the picture: the subject's name in the registry, and what it does and what its crash would do. */
import type { ReactNode } from "react";
import { listedUpTo } from "#beam/base/index.ts";
import type { NameLane } from "#worker/assigns/registry.ts";
import type { PageProps } from "../../../page.ts";
import { Card } from "../../../parts/page.tsx";
import { RELATION_WORDS } from "../../../parts/picture/supervision/row-messages.ts";
import { nodeOf } from "../../../parts/picture/supervision/tree-entries.ts";
import type { Subject } from "../../../parts/picture/supervision/use-subject.ts";
import { Button } from "../../../parts/widgets/button.tsx";
import { uiStore } from "../../../state/hooks.ts";
import { setPage, setParams } from "../../../state/ui-store.ts";
import { NameLanes } from "../../shared/ui/name-lanes.tsx";

interface SubjectCardsProps extends Pick<PageProps<"supervision">, "assigns" | "select"> {
  readonly subject: Subject;
  readonly hasDetails: boolean;
  readonly onDetails: () => void;
}

export function SubjectCards({
  assigns,
  select,
  subject: { id, label, row, node, isSelected },
  hasDetails,
  onDetails,
}: SubjectCardsProps): ReactNode {
  // The worker answers a selection one frame later.
  const focus = assigns.focus?.row === id ? assigns.focus : null;
  const { names = [], crash } = assigns;
  const inspect = (section: string): void => {
    select(row?.pid ?? null);
    setParams(uiStore, "inspector", { section });
  };
  // After a kill there is no forecast, and the card tells what happened instead.
  const exit = focus?.exit ? undefined : crash?.exited.find((one) => one.id === id);
  const relations = Map.groupBy(isSelected ? (focus?.relations ?? []) : [], ({ kind }) => kind);
  return (
    <div className="supervisors-side">
      {label !== undefined && (
        <Card
          title={label}
          hint={focus?.purpose ?? ""}
          action={
            <div className="supervisors-inspect">
              <Button disabled={!row?.pid} onPress={() => inspect("state")}>
                State
              </Button>
              <Button disabled={!row?.pid} onPress={() => inspect("messages")}>
                Messages
              </Button>
              <Button pressed={hasDetails} onPress={onDetails}>
                Details
              </Button>
            </div>
          }
        >
          {!row?.pid && <p>It is not running.</p>}
          {focus?.exit && <p className="supervisors-forecast">{focus.exit.summary}</p>}
          {exit && row?.pid && (
            <>
              <p className="supervisors-forecast">{`The process ${exit.pid} is gone, and ${label} now runs as ${row.pid}.`}</p>
              <p className="supervisors-basis">Select it to see what another crash would do.</p>
            </>
          )}
          {focus?.exit?.basis && <p className="supervisors-basis">{focus.exit.basis}</p>}
          {[...relations].map(([kind, others]) => (
            // The picture has the relations within its node.
            <p
              key={kind}
              className={
                others.every((other) => nodeOf(other.row ?? "") === node) ? "visually-hidden" : undefined
              }
            >
              {`${RELATION_WORDS[kind]}: ${listedUpTo(
                4,
                others.map((other) => other.label),
              )}.`}
            </p>
          ))}
        </Card>
      )}
      <RegistryCard names={names} />
    </div>
  );
}

function RegistryCard({ names }: { readonly names: readonly NameLane[] }): ReactNode {
  const openRegistry = (): void => {
    setParams(uiStore, "ownership", { name: names[0]?.id });
    setPage(uiStore, "ownership");
  };
  return (
    names.length > 0 && (
      <Card title="Registry" action={<Button onPress={openRegistry}>All names</Button>}>
        <NameLanes lanes={names} />
      </Card>
    )
  );
}
