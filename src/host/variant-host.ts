/** The worker side of variants that the page follows. It keeps their worlds open, so that a run that grows is not computed again. */

import { openVariant } from "../analysis/variants/open-variant.ts";
import { type VariantRecord, VariantRecorder } from "../analysis/variants/recorder.ts";
import { ok } from "../engine/base/index.ts";
import type { VariantRequest } from "./compare-protocol.ts";
import { type LoadResource, loadSpec } from "./open-spec.ts";
import type { Reply } from "./protocol.ts";

/** A band's values and its baselines fit. The variant that was asked for longest ago is dropped. */
const OPEN_MAX = 32;

export class VariantHost {
  readonly #loadResource: LoadResource;
  readonly #open = new Map<string, VariantRecorder>();

  constructor(loadResource: LoadResource) {
    this.#loadResource = loadResource;
  }

  async advance(request: VariantRequest, hasTime: () => boolean): Promise<Reply<VariantRecord>> {
    const { id, variant, fromS, untilS, hasDetails } = request;
    let recorder = this.#open.get(id);
    this.#open.delete(id);
    if (!recorder?.extend(variant)) {
      const loaded = await loadSpec(variant, this.#loadResource);
      if (!loaded.ok) return loaded;
      const run = openVariant(loaded.value.source, loaded.value.variant);
      if (!run.ok) return ok({ seconds: [], problem: run.error });
      recorder = new VariantRecorder(run.value, variant, hasDetails);
    }
    this.#open.set(id, recorder);
    for (const oldest of [...this.#open.keys()].slice(0, -OPEN_MAX)) this.#open.delete(oldest);
    recorder.advance(untilS, hasTime);
    return ok({ seconds: recorder.seconds.slice(fromS), problem: recorder.problem });
  }
}
