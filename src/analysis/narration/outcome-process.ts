/** The outcome of killing a process: its supervisor restarts it, leaves it, or gives up, or the cluster places it again. */

import { nodeName } from "../../engine/base/index.ts";
import { formatTerm, Pid } from "../../engine/kernel/index.ts";
import { readSupervisor } from "../../engine/otp/index.ts";
import { type DomainEvent, isNamed } from "../../engine/world/domain-log.ts";
import type { World } from "../../engine/world/world.ts";
import type { InputNote } from "../run/input-note.ts";
import { field, numberOf, spanText, textOf } from "./facts.ts";
import { final, type OutcomeText, type Telling, waiting } from "./outcome-text.ts";

/** A supervisor notices a child's exit at once. If none has reacted after this time, none will. */
const NOTICED_WITHIN_US = 100_000;

export function processKilled(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  { say, nameOf }: Telling,
): OutcomeText {
  const target = note.pid ?? note.record.action.target;
  const name = note.processLabel ?? target;
  const restarted = events
    .filter(isNamed("otp.child_restarted"))
    .find((event) => textOf(event, "previous") === target);
  if (restarted !== undefined) {
    const afterUs = restarted.atUs - note.record.atUs;
    const when = afterUs === 0 ? say("immediately", {}) : say("later", { time: spanText(afterUs) });
    const [count, intensity] = [textOf(restarted, "restartsInWindow"), textOf(restarted, "intensity")];
    const [pid, period] = [textOf(restarted, "pid"), textOf(restarted, "period")];
    return final(say("restarted", { name, when, pid, count, intensity, period }), "good");
  }
  // A placed child is temporary to its local supervisor.
  const copy = events.filter(isNamed("placement.copy_started")).find((event) => textOf(event, "id") === name);
  if (copy !== undefined) {
    const time = spanText(copy.atUs - note.record.atUs);
    return final(say("placed_again", { name, node: nodeName(copy.node), time }), "good");
  }
  const gone = events
    .filter(isNamed("otp.child_terminated"))
    .find((event) => textOf(event, "pid") === target);
  if (gone === undefined) {
    const isAlone = world.nowUs > note.record.atUs + NOTICED_WITHIN_US;
    return isAlone ? final(say("dead_alone", { name }), "warning") : waiting(say("dead", { name }));
  }
  const about = (event: DomainEvent<"otp.restart_intensity_reached" | "otp.restart_delayed">): boolean =>
    (["supervisor", "id"] as const).every((key) => textOf(event, key) === textOf(gone, key));
  const gaveUp = events.filter(isNamed("otp.restart_intensity_reached")).find(about);
  if (gaveUp !== undefined) {
    const supervisor = field(gaveUp, "supervisor");
    const boss = supervisor instanceof Pid ? nameOf(supervisor) : textOf(gaveUp, "supervisor");
    return final(say("gave_up", { name: boss }), "bad");
  }
  const delayed = events.filter(isNamed("otp.restart_delayed")).find(about);
  if (delayed !== undefined)
    return waiting(say("restart_delayed", { name, delay: spanText(numberOf(delayed, "delayUs")) }));
  if (isSettled(world, gone))
    return final(say("not_restarted", { name, reason: textOf(gone, "reason") }), "warning");
  return waiting(say("dead", { name }));
}

/** Whether the supervisor that reported the exit has finished reacting to it. */
function isSettled(world: World, event: DomainEvent<"otp.child_terminated">): boolean {
  const pid = field(event, "supervisor");
  const supervisor = pid instanceof Pid ? world.nodes[pid.node]?.find(pid) : undefined;
  if (supervisor === undefined || supervisor.isHandling) return false;
  const child = readSupervisor(supervisor)?.children.find(
    ({ id }) => formatTerm(id) === formatTerm(field(event, "id")),
  );
  return child?.pid !== "restarting";
}
