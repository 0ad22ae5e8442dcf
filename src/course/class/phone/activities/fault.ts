/** Inject a fault: choose a node, and what happens to it. */

import {
  FAULT_SECONDS,
  FAULT_TITLES,
  type FaultId,
  type FaultMessage,
  type FaultOwn,
  type FaultShared,
} from "../../model/activities/fault.ts";
import { definePhoneActivity } from "../activity.ts";
import { element, setText } from "../element.ts";
import "./fault.css";

const FAULTS = Object.keys(FAULT_TITLES) as FaultId[];

export const faultScreen = definePhoneActivity<FaultShared, FaultOwn, FaultMessage>({
  id: "fault",
  title: "Fault",
  mount(root, send) {
    let [round, node, listed] = [0, "", ""];
    const picker = element("div", { className: "fault-nodes", role: "group", ariaLabel: "Node" });
    const buttons = FAULTS.map((fault) => element("button", { onclick: () => send({ round, fault, node }) }));
    const choose = (name: string): void => {
      node = name;
      for (const button of picker.children)
        button.setAttribute("aria-pressed", String(button.textContent === name));
      for (const [at, fault] of FAULTS.entries())
        buttons[at]?.replaceChildren(`${FAULT_TITLES[fault]} ${name}`);
    };
    const leader = element("p", { className: "hint" });
    const status = element("p", { className: "hint" });
    const outcome = element("div", { className: "verdict", role: "status" });
    const faults = element("div", { className: "fault-kinds" }, ...buttons);
    root.append(element("h2", {}, "Inject a fault"), picker, faults, leader, status, outcome);
    return ({ shared, own, pending }) => {
      round = shared.round;
      if (listed !== shared.nodes.join()) {
        listed = shared.nodes.join();
        picker.replaceChildren(
          ...shared.nodes.map((name) => element("button", { onclick: () => choose(name) }, name)),
        );
        choose(shared.nodes.includes(node) ? node : (shared.nodes[0] ?? ""));
      }
      const waiting = own.waitSeconds > 0 ? `Your next fault in ${own.waitSeconds} s.` : shared.blockedBy;
      const blocked = pending.length > 0 ? "Sending…" : waiting;
      leader.hidden = !shared.leader;
      setText(leader, `${shared.leader} is the leader.`);
      faults.hidden = listed === "";
      for (const button of buttons) button.disabled = blocked !== null;
      setText(status, blocked ?? `A fault lasts ${FAULT_SECONDS} s of the run's time.`);
      outcome.hidden = own.outcome === null;
      setText(outcome, own.outcome ?? "");
    };
  },
});
