/** When each worker of `who-noticed` started and exited. No process knows that of the unsupervised ones, so an observer records it. */

import { serverStateOf } from "#beam/otp/index.ts";
import type { World } from "#beam/world/world.ts";

export const WORKER = "background_worker";

export type Care = "merely spawned" | "supervised";

/** A worker's state. A counter has a `count`, which goes up once a second, and never crashes by itself. */
export type Duty = {
  readonly name: string;
  readonly care: Care;
  readonly meanLifeUs: number;
  readonly count?: number;
};

export interface WorkerLife {
  readonly node: number;
  readonly name: string;
  readonly pid: string;
  readonly isSupervised: boolean;
  /** 0 for the first worker of this name on its node. */
  readonly generation: number;
  readonly fromUs: number;
  readonly toUs: number | null;
  readonly count: number | null;
}

/** Of each worker; older lives are forgotten. */
const GENERATIONS_KEPT = 20;

export function livesIn({ measured }: Pick<World, "measured">): readonly WorkerLife[] {
  return (measured as readonly WorkerLife[] | undefined) ?? [];
}

export function measureLives(world: World): readonly WorkerLife[] {
  const known = livesIn(world);
  const running = new Map<string, { readonly node: number; readonly duty: Duty }>();
  for (const { index: node, slots, up } of world.nodes)
    for (const process of up ? slots : []) {
      const server = process && serverStateOf(process);
      if (server?.module === WORKER) running.set(String(process?.pid), { node, duty: server.state as Duty });
    }
  let lives = known;
  for (const [i, life] of known.entries()) {
    if (life.toUs !== null) continue;
    const duty = running.get(life.pid)?.duty;
    running.delete(life.pid);
    if (duty === undefined) lives = lives.with(i, { ...life, toUs: world.nowUs });
    else if ((duty.count ?? null) !== life.count)
      lives = lives.with(i, { ...life, count: duty.count ?? null });
  }
  for (const [pid, { node, duty }] of running) {
    const { name, care, count = null } = duty;
    const isSame = (life: WorkerLife): boolean => life.node === node && life.name === name;
    const generation = (lives.findLast(isSame)?.generation ?? -1) + 1;
    const isSupervised = care === "supervised";
    lives = [
      ...lives.filter((life) => !isSame(life) || life.generation > generation - GENERATIONS_KEPT),
      { node, name, pid, isSupervised, generation, fromUs: world.nowUs, toUs: null, count },
    ];
  }
  return lives;
}
