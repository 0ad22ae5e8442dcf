/** The controls that go with a live tree: the choice of its node, the button that kills its subject, and its keys. */
import type { ReactNode } from "react";
import type { PageProps } from "../../../page.ts";
import { Choice } from "../../choice.tsx";
import { PlayButton } from "../../story-actions.tsx";
import { shortenLabel } from "../../widgets/words.ts";
import { rowAction } from "./row-actions.ts";
import type { Subject } from "./use-subject.ts";

interface ControlProps extends Pick<PageProps<"supervision">, "assigns" | "selection" | "act"> {
  readonly subject: Subject;
}

const BUTTON_LENGTH_MAX = 28;

function actOn({ assigns: { rows }, selection, act, subject }: ControlProps, target: string): void {
  const action = rows[target] && rowAction(rows[target]);
  if (!action) return;
  if (selection !== null) subject.choose(target);
  act(action);
}

export function treeKeys(props: ControlProps): (key: string, target: string) => boolean {
  return (key, target) => {
    const letter = key.toUpperCase();
    if (letter === "K") actOn(props, target);
    // These go on to the inspector's actions, which apply to the selection.
    else if (letter === "P" || letter === "X") props.subject.choose(target);
    return letter === "K";
  };
}

/** `isBrief`: the sentence beside it names the subject. */
export function KillButton(props: ControlProps & { readonly isBrief?: boolean }): ReactNode {
  const { node, id = "", label = "a process", row } = props.subject;
  const isDown = props.assigns.rows[node]?.state === "down";
  return (
    <PlayButton
      isPrimary={!props.isBrief}
      label={
        isDown ? `Restart ${node}` : `Kill ${props.isBrief ? "it" : shortenLabel(label, BUTTON_LENGTH_MAX)}`
      }
      onPress={isDown || row?.pid ? () => actOn(props, isDown ? node : id) : null}
    />
  );
}

export function nodeLabel({ rows }: Pick<ControlProps["assigns"], "rows">, node: string): string {
  const { label = node, state } = rows[node] ?? {};
  return state === "running" ? label : `${label} (${state})`;
}

export function NodeChoice({
  assigns: { order, rows },
  subject: { node, choose },
}: Pick<PageProps<"supervision">, "assigns"> & { readonly subject: Subject }): ReactNode {
  const nodes = order.filter((one) => rows[one]?.kind === "node");
  return (
    nodes.length > 1 && (
      <Choice
        label="Node"
        isLabelHidden
        value={node}
        onChange={choose}
        options={nodes.map((one) => [one, nodeLabel({ rows }, one)])}
      />
    )
  );
}
