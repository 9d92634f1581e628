/**
 * Checks the reasons, counts and durations in the page's captions against an independent record of
 * the run. It applies the narration unit tests' checks to the full text on the page, even late in a
 * run.
 */
import { isRequiredToHaveAllDocsAndTests } from '../../../src/algorithms/testing/completeAlgorithms';
import { Kernel } from '../../../src/engine/kernel';
import type { Algorithm, Fact, Step } from '../../../src/engine/protocol';
import { Trace } from '../../../src/engine/packedTrace';
import { selectAlgorithmVariant } from '../../../src/engine/algorithmVariants';
import type {
  CaptionStatementCheck,
  CaptionCheckContext,
} from '../../../src/narration/testing/captionClaimHelpers';
import { verifyCaptionClaims } from '../../../src/narration/testing/captionClaimHelpers';
import { createGenericStepCaptionChecks } from '../../../src/narration/testing/genericStepCaptionClaims';
import { sharedCaptionChecks } from '../../../src/narration/testing/generalCaptionClaims';
import { IndependentRunRecord } from '../../../src/narration/testing/independentRunRecord';
import { buildRunSpec } from '../../../src/scenario/buildRunSpec';
import type { Scenario } from '../../../src/scenario/types';
import { loadAlgorithmWithWorkload } from '../../../src/scenario/loadWorkload';
import type { PageSnapshot } from './capturePageSnapshot';
import { splitCaptionIntoEventAndStatus } from './splitEventAndStatusCaption';

/**
 * Loads the caption checks for the algorithm's variant. Falls back to the algorithm's own checks if
 * the variant has none.
 */
async function loadAlgorithmClaims(
  id: string,
  variantName: string,
): Promise<readonly CaptionStatementCheck[]> {
  const { countProtocolVariants, getAlgorithmCaptionClaims } =
    await import('../../../src/narration/testing/loadCaptionClaims');
  if (countProtocolVariants(id) > 0 || !isRequiredToHaveAllDocsAndTests(id))
    return getAlgorithmCaptionClaims(id, variantName);
  throw new Error(`nobody has written down what the sentences of ${id} claim`);
}

/** Matches the sentence about two leaders when it is not the first sentence of a caption. */
const TWO_LEADERS_SENTENCE =
  /(?<=\. )\S[^.]*(?:(?:both|all) believe they are|, but \w+ believes it is still the leader\.)/;

/** Times are displayed to a tenth of a millisecond. */
const TIME_TOLERANCE_MS = 0.051;
/** One caption never summarizes more events than this. */
const MAX_EVENTS_PER_CAPTION = 40;

/** Replays a run from its start, as far as needed, to verify captions. */
export class CaptionVerifier {
  private events = 0;
  private witness = new IndependentRunRecord();
  private facts: Fact[] = [];
  private last: Step | null = null;
  private kernel: Kernel;
  private trace: Trace;

  private constructor(
    private readonly scenario: Scenario,
    private readonly algorithm: Algorithm,
    private readonly own: readonly CaptionStatementCheck[],
  ) {
    [this.kernel, this.trace] = this.begin();
  }

  static async of(scenario: Scenario): Promise<CaptionVerifier> {
    const algorithm = await loadAlgorithmWithWorkload(scenario.algorithm, scenario.workload?.kind);
    if (algorithm === null) throw new Error(`no algorithm ${scenario.algorithm}`);
    const variantName = selectAlgorithmVariant(algorithm, scenario.params);
    const variant = String(scenario.params?.['variant'] ?? algorithm.variantNames[0]);
    return new CaptionVerifier(
      scenario,
      algorithm,
      await loadAlgorithmClaims(variantName.id, variant),
    );
  }

  /** The algorithm's own sentence on how a node wins, which is a rule and describes no event. */
  private get toWin(): string | undefined {
    const { texts } = selectAlgorithmVariant(this.algorithm, this.scenario.params).presentation;
    return texts.en['toWin'];
  }

  private begin(): [Kernel, Trace] {
    const spec = buildRunSpec(this.scenario, this.algorithm);
    this.kernel = new Kernel(spec);
    this.trace = new Trace(spec.actors.map(({ id }) => id));
    this.witness = new IndependentRunRecord();
    this.facts = [];
    this.last = null;
    this.events = 0;
    this.kernel.observe({
      trace: this.trace,
      facts: this.facts,
      reasons: true,
      onStep: (step) => {
        this.last = step;
        this.witness.recordStep(step, this.trace, this.facts);
      },
    });
    return [this.kernel, this.trace];
  }

  /** Returns the false statements in a caption that describes event number `events`. */
  findErrors(text: string, events: number): readonly string[] {
    this.runTo(events);
    const step = this.last;
    const twoLeaders = TWO_LEADERS_SENTENCE.exec(text);
    if (twoLeaders !== null) {
      return [
        ...this.denied(text.slice(0, twoLeaders.index).trim(), events, events - 1, step),
        ...this.denied(text.slice(twoLeaders.index), events, events, null),
      ];
    }
    const { event, status } = splitCaptionIntoEventAndStatus(text, this.toWin);
    return [
      ...this.denied(event, events, events - 1, step),
      ...this.denied(status, events, events, null),
    ];
  }

  /**
   * Returns the false statements in a caption shown during playback. `ms` is the time of the event
   * described, or null if the caption describes the current status.
   */
  findPlaybackErrors(text: string, events: number, ms: number | null): readonly string[] {
    this.runTo(events);
    if (ms === null) return this.denied(text, events, Math.max(0, events - 1), null);
    const { after } = this.witness;
    const near = (us: number): boolean => Math.abs(us / 1000 - ms) <= TIME_TOLERANCE_MS;
    const [first, last] = [
      after.findIndex(({ us }, at) => at > 0 && near(us)),
      after.findLastIndex(({ us }) => near(us)),
    ];
    let fewest: readonly string[] | null = null;
    for (let from = first; from <= last && from > 0; from += 1) {
      for (let until = from; until <= Math.min(last, from + MAX_EVENTS_PER_CAPTION); until += 1) {
        const found = this.denied(text, until, from - 1, null);
        if (fewest === null || found.length < fewest.length) fewest = found;
        if (found.length === 0) return [];
      }
    }
    return fewest ?? [`nothing happened at ${ms} ms`];
  }

  private runTo(events: number): void {
    if (events < this.events) this.begin();
    while (this.events < events && this.kernel.step()) this.events += 1;
  }

  /**
   * Several checks may apply to one sentence. The sentence is false only if none of them confirms
   * it.
   */
  private denied(
    text: string,
    events: number,
    before: number,
    step: Step | null,
  ): readonly string[] {
    const { witness, kernel } = this;
    const was = witness.after[before];
    const now = witness.after[events];
    if (was === undefined || now === undefined) throw new Error(`nothing is known of ${events}`);
    const { view } = kernel;
    const context: CaptionCheckContext = {
      record: witness,
      was,
      now,
      events,
      step,
      ids: view.candidates,
      rank: (id) => view.node(id).priority,
    };
    const single = createGenericStepCaptionChecks(
      () => this.trace.sent(step?.event.message ?? 0).fate,
    );
    const results = [sharedCaptionChecks, ...(step === null ? [] : [single, this.own])]
      .map((claims) => verifyCaptionClaims(claims, text, context))
      .filter(({ found }) => found > 0);
    const isConfirmed = results.some(({ wrong }) => wrong.length === 0);
    return isConfirmed ? [] : results.flatMap(({ wrong }) => wrong);
  }
}

/**
 * Captions are not verified after this many events, because that would require recording the whole
 * run again.
 */
export const MAX_CAPTION_VERIFIED_EVENTS = 3000;

/** Returns the errors in the caption and the Why panel for the current event. */
export function findCaptionErrors(
  { event, caption, marks }: PageSnapshot,
  verifier: CaptionVerifier,
): readonly string[] {
  const events = Number(event.replaceAll(/\D/g, ''));
  if (events === 0 || events > MAX_CAPTION_VERIFIED_EVENTS) return [];
  return [
    ...verifier.findErrors(caption.text, events).map((error) => `caption: ${error}`),
    ...(marks.why === ''
      ? []
      : verifier.findErrors(marks.why, events).map((error) => `why: ${error}`)),
  ];
}
