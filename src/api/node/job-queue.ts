/**
 * Hands jobs to lanes, each of which runs one job at a time, on a thread or wherever it likes.
 *
 * Invariant: reports come in the order of the jobs, so nothing depends on the number of lanes.
 */

export class JobQueue<Job, Report> {
  /** It does not wait for jobs that are no longer needed. It is rejected if a lane or `onReport` throws. */
  readonly ended: Promise<void>;
  private readonly waiting: Iterator<Job>;
  private readonly onReport: (report: Report, job: Job) => boolean;
  private readonly done = new Map<number, readonly [Report, Job]>();
  private given = 0;
  private reported = 0;
  private isEmpty = false;
  private isOver = false;
  private resolve: () => void = () => undefined;
  private reject: (error: unknown) => void = () => undefined;

  /** `onReport` returns false to skip the remaining jobs. */
  constructor(jobs: Iterable<Job>, onReport: (report: Report, job: Job) => boolean) {
    this.waiting = jobs[Symbol.iterator]();
    this.onReport = onReport;
    this.ended = new Promise((resolve, reject) => {
      [this.resolve, this.reject] = [resolve, reject];
    });
  }

  /** It may be called at any time. */
  addLane(run: (job: Job) => Promise<Report>): void {
    this.work(run).catch((error: unknown) => {
      this.isOver = true;
      this.reject(error);
    });
  }

  private async work(run: (job: Job) => Promise<Report>): Promise<void> {
    while (!this.isOver && !this.isEmpty) {
      const next = this.waiting.next();
      if (next.done === true) this.isEmpty = true;
      else this.done.set(this.given++, [await run(next.value), next.value]);
      this.report();
    }
  }

  private report(): void {
    for (let next = this.done.get(this.reported); next && !this.isOver; next = this.done.get(this.reported)) {
      this.done.delete(this.reported++);
      this.isOver = !this.onReport(...next);
    }
    if (this.isOver || (this.isEmpty && this.reported === this.given)) this.resolve();
  }
}
