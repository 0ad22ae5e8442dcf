/** Be an agent: the proposal, the agent's own measurement, and its vote. */

import {
  type AgentMessage,
  type AgentOwn,
  type AgentShared,
  type Choice,
  changesText,
  VOTE_WORDS,
} from "../../model/activities/agent.ts";
import { definePhoneActivity } from "../activity.ts";
import { element, setText } from "../element.ts";
import "./agent.css";

const CHOICES: readonly Choice[] = ["accept", "reject"];

export const agentScreen = definePhoneActivity<AgentShared, AgentOwn, AgentMessage>({
  id: "agent",
  title: "Vote",
  urgent: ({ open }) => open?.round,
  mount(root, send) {
    let round = 0;
    let drawn = "";
    const heading = element("h2");
    const question = element("p", { className: "agent-question", ariaLive: "polite" });
    const picture = element("div", { className: "agent-measurement" });
    const buttons = CHOICES.map((choice) =>
      element("button", { onclick: () => send({ round, choice }) }, `Vote ${VOTE_WORDS[choice]}`),
    );
    const countdown = element("p", { className: "hint", role: "timer" });
    const ballot = element(
      "section",
      {},
      picture,
      element("div", { className: "row" }, ...buttons),
      countdown,
    );
    const status = element("p", { role: "status" });
    const [result, report] = [element("strong"), element("p")];
    const last = element("div", { className: "verdict", role: "status" }, result, report);
    root.append(heading, question, ballot, status, last);
    return ({ shared: { open, last: closed }, own, pending }) => {
      round = open?.round ?? 0;
      const choice = own.choice ?? pending.find((message) => message.round === round)?.choice ?? null;
      setText(heading, own.agent === null ? "Be an agent" : `You are ${own.agent}`);
      const idle = own.agent === null ? "Waiting for a run with agents." : "Waiting for the next proposal.";
      setText(question, open === null ? idle : `Proposal ${open.proposal}: ${changesText(open)}`);
      ballot.hidden = open === null || own.seat === null;
      if (open !== null && own.seat !== null && drawn !== JSON.stringify([round, own.seat])) {
        drawn = JSON.stringify([round, own.seat]);
        picture.replaceChildren(...measurement(open, own.seat));
      }
      for (const [at, button] of buttons.entries()) {
        button.setAttribute("aria-pressed", String(choice === CHOICES[at]));
        button.disabled = choice !== null;
      }
      const alone = own.seat?.own ? `votes “${VOTE_WORDS[own.seat.own]}”` : "decides";
      const fallback = choice === null ? ` If nobody votes, the agent ${alone}.` : "";
      setText(countdown, `${open?.leftSeconds} s left.${fallback}`);
      setText(status, open === null ? "" : statusText(own, choice));
      last.hidden = closed === null;
      setText(
        result,
        closed === null ? "" : `Proposal ${closed.proposal} (${changesText(closed)}) ${closed.result}.`,
      );
      setText(report, own.report);
    };
  },
});

function statusText({ seat, choice: counted }: AgentOwn, choice: Choice | null): string {
  if (seat === null) return "Your agent is down, or was when this ballot opened, so it has no vote.";
  if (choice === null) return "";
  return counted === null ? "Sending…" : `You voted ${VOTE_WORDS[counted]}.`;
}

function measurement(
  open: NonNullable<AgentShared["open"]>,
  seat: NonNullable<AgentOwn["seat"]>,
): HTMLElement[] {
  const { measured, own } = seat;
  if (measured === null)
    return [
      element(
        "p",
        { className: "hint" },
        own === null
          ? "Your agent has no measurement yet: it is busy, suspended or cut off. You can still vote."
          : "Your agent could not compare the two values.",
      ),
    ];
  const longest = Math.max(Math.abs(measured.current), Math.abs(measured.proposed)) || 1;
  const bar = (label: string, value: number): HTMLElement => {
    const fill = element("i", { className: label.toLowerCase() });
    fill.style.width = `${(100 * Math.abs(value)) / longest}%`;
    return element(
      "div",
      {},
      element("span", {}, label),
      element("span", {}, fill),
      element("b", {}, String(value)),
    );
  };
  const caption = `${open.metric} that your agent measured (${open.isMaximized ? "higher" : "lower"} is better)`;
  const gain = (measured.proposed - measured.current) * (open.isMaximized ? 1 : -1);
  const doubt = element(
    "p",
    { className: "hint" },
    "A gain may be noise. This one does not convince your agent.",
  );
  return [
    element("p", { className: "hint" }, caption),
    bar("Current", measured.current),
    bar("Proposed", measured.proposed),
    ...(gain > 0 && own === "reject" ? [doubt] : []),
  ];
}
