/** The selected agent on the Agents page: its last steps in sentences, and what can be done with it. */

import { type ReactNode, useRef, useState } from "react";
import { labelAgent, nodeName } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { PageProps } from "../../../page.ts";
import type { MenuEntry } from "../../../parts/aria/menu.tsx";
import { lazyComponent } from "../../../parts/loading/lazy-component.tsx";
import { Card } from "../../../parts/page.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { Icon } from "../../../parts/widgets/icon.tsx";
import { secondsText } from "../../../parts/widgets/words.ts";
import { uiStore } from "../../../state/hooks.ts";
import { setParams } from "../../../state/ui-store.ts";
import { Digit } from "../../shared/ui/digit.tsx";
import type { Predictions } from "../../shared/view/assigns.ts";
import { capitalised } from "../../shared/view/messages.ts";
import type { AgentDetail, AgentsData } from "../view/assigns.ts";
import type { Verb } from "../view/lifecycle.ts";

const Menu = lazyComponent(async () => (await import("../../../parts/aria/menu.tsx")).Menu, {
  subject: "The menu",
  place: "floating",
  close: ({ onOpenChange }) => onOpenChange(false),
});

export type Section = "Predictions" | "Votes";

interface AgentCardProps extends Pick<PageProps<"agents">, "act" | "select"> {
  readonly data: AgentsData;
  readonly detail: AgentDetail;
  /** The section that is open below the picture, if any. */
  readonly section: Section | null;
  readonly onSection: (section: Section | null) => void;
}

export function AgentCard(props: AgentCardProps): ReactNode {
  const { data, detail, section, onSection, select } = props;
  const { agent, node } = detail.agent;
  const interest = data.team.rows.find((row) => row.agent === agent)?.interest;
  const sections: readonly Section[] = data.showsModel ? ["Predictions", "Votes"] : ["Votes"];
  const showMessages = (): void => {
    select(agent);
    setParams(uiStore, "inspector", { ...uiStore.getState().params.inspector, section: "Messages" });
  };
  return (
    <Card
      title={labelAgent(agent, "words")}
      hint={`on ${nodeName(node)}${interest ? `, interest: ${interest}` : ""}`}
    >
      {detail.mistakes && <Mistakes {...detail.mistakes} />}
      <ul className="agent-steps" aria-label="Last steps">
        {detail.steps.length === 0 && <li>No recent steps.</li>}
        {[...detail.steps.entries()].map(([place, { kind, text, atUs }]) => (
          <li key={place} data-kind={atUs === null ? kind : "event"}>
            {text} {atUs !== null && <small>at {secondsText(atUs)}</small>}
          </li>
        ))}
      </ul>
      <div className="agent-buttons">
        {sections.map((one) => (
          <Button key={one} pressed={one === section} onPress={() => onSection(one === section ? null : one)}>
            {one}
          </Button>
        ))}
        <Button onPress={showMessages}>Messages</Button>
        <LifecycleMenu {...props} />
      </div>
    </Card>
  );
}

function Mistakes({ samples, confusion }: Predictions): ReactNode {
  const total = sumBy(confusion.flat(), Number);
  const wrong = total - sumBy([...confusion.entries()], ([label, row]) => row[label] ?? 0);
  return (
    <figure className="agent-mistakes">
      <figcaption>
        <b>{`Misreads ${wrong} of ${total} digits`}</b>
        {wrong > samples.length && ", such as these"}
      </figcaption>
      <ol>
        {[...samples.entries()].map(([place, { pixels, label, predicted }]) => (
          <li key={place}>
            <Digit {...{ pixels, label }} />
            {label} as <b>{predicted}</b>
          </li>
        ))}
      </ol>
    </figure>
  );
}

const EFFECTS: Readonly<Record<Exclude<Verb, "migrate">, string>> = {
  start: "It goes on from its checkpoint",
  suspend: "It neither trains nor votes",
  resume: "It trains and votes again",
  stop: "It saves its state, and its process ends",
  retire: "It leaves the team for good",
};

function LifecycleMenu({ data, detail, act, select }: AgentCardProps): ReactNode {
  const [isOpen, setIsOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const { agent: target, node } = detail.agent;
  const entriesOf = (verb: Verb): readonly MenuEntry[] =>
    verb === "migrate"
      ? data.nodesUp
          .filter((other) => other !== nodeName(node))
          .map((to) => ({
            title: `Migrate to ${to}`,
            description: "",
            run: () => act({ kind: "migrate_agent", target, to: [to] }),
          }))
      : [
          {
            title: capitalised(verb),
            description: EFFECTS[verb],
            run: () => act({ kind: `${verb}_agent`, target }),
          },
        ];
  const inspect = {
    title: "Inspect",
    description: "Its process, which you can also kill",
    run: () => select(target),
  };
  const groups = [{ title: target, entries: [inspect, ...detail.verbs.flatMap(entriesOf)] }];
  return (
    <>
      <button
        ref={button}
        type="button"
        className="button"
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setIsOpen(true)}
      >
        More <Icon name="chevronDown" size={16} />
      </button>
      {isOpen ? (
        <Menu
          label={`Actions on ${target}`}
          triggerRef={button}
          onOpenChange={setIsOpen}
          {...{ isOpen, groups }}
        />
      ) : null}
    </>
  );
}
