/** A view's computations that take too long for a frame. The worker does them in small steps, between requests. */

export class Background {
  /** Set by a host that calls `step`. Otherwise a job is done as soon as it is started. */
  isDeferred = false;
  readonly #jobs = new Map<string, Generator<void, void>>();

  get isBusy(): boolean {
    return this.#jobs.size > 0;
  }

  has(name: string): boolean {
    return this.#jobs.has(name);
  }

  /** Replaces the job of the same name. The run moves on meanwhile, so a job works on a snapshot. */
  start(name: string, job: Generator<void, void>): void {
    if (this.isDeferred) this.#jobs.set(name, job);
    else while (job.next().done !== true);
  }

  /** One step of each job. True if one has finished, so that the view has more to show. */
  step(): boolean {
    const before = this.#jobs.size;
    for (const [name, job] of this.#jobs) if (job.next().done === true) this.#jobs.delete(name);
    return this.#jobs.size < before;
  }
}
