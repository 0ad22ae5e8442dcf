/** The first report that processes made about each input. */

import { AppendLog } from "#beam/world/append-log.ts";

export interface Report {
  /** The input's place among all inputs, from 1. */
  readonly number: number;
  readonly atUs: number;
  /** Undefined when the request was carried out. */
  readonly refusal: string | undefined;
  /** It was refused only because a later request took its place. */
  readonly isSuperseded?: true;
}

export class Reports {
  readonly #log = new AppendLog<Report>();
  #byNumber = new Map<number, Report>();

  get count(): number {
    return this.#byNumber.size;
  }

  about(number: number): Report | undefined {
    return this.#byNumber.get(number);
  }

  add(report: Report): void {
    if (this.#byNumber.has(report.number)) return;
    this.#byNumber.set(report.number, report);
    this.#log.add(report);
  }

  capture(): readonly Report[] {
    return this.#log.capture();
  }

  restore(captured: readonly Report[]): void {
    this.#log.restore(captured);
    this.#byNumber = new Map(captured.map((report) => [report.number, report]));
  }
}
