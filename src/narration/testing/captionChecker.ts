/** A test helper that records a run, and checks captions against it by their key and values. */
import type { Algorithm, Step, TranslatablePhrase } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';
import type { CaptionCheckContext, PhraseChecks } from './captionClaimHelpers';
import { listPhraseChecks, mergePhraseChecks } from './captionClaimHelpers';
import { findTemplateErrors } from './findTemplateErrors';
import { verifySharedCaption } from './generalCaptionClaims';
import { createGenericStepPhraseChecks } from './genericStepCaptionClaims';
import { IndependentRunRecord } from './independentRunRecord';
import { getAlgorithmPhraseChecks } from './loadCaptionClaims';
import { RecordedRun } from './recordedRun';

export class CaptionChecker {
  readonly record = new IndependentRunRecord();
  readonly run: RecordedRun;
  private readonly phraseChecks: PhraseChecks;

  /** `onStep` must pass each step to `recordStep`. */
  constructor(
    scenario: Scenario,
    algorithm: Algorithm,
    onStep = (step: Step): void => this.recordStep(step),
  ) {
    this.run = new RecordedRun(scenario, algorithm, onStep);
    const variant = String(scenario.params?.['variant'] ?? algorithm.variantNames[0]);
    this.phraseChecks = mergePhraseChecks(
      createGenericStepPhraseChecks((message) => this.run.trace.sent(message)),
      getAlgorithmPhraseChecks(algorithm.id, variant),
    );
  }

  recordStep(step: Step): void {
    this.record.recordStep(step, this.run.trace, this.run.facts);
  }

  /**
   * Returns the number of checks that apply to a caption about the events from `from` up to `events`,
   * and their errors. `step` is set for a step's own caption, and must be the run's latest.
   */
  check(
    phrase: TranslatablePhrase,
    from: number,
    events: number,
    step: Step | null,
  ): { readonly found: number; readonly wrong: readonly string[] } {
    const { record, run } = this;
    const { key, values = {} } = phrase;
    const [was, now] = [record.after[from], record.after[events]];
    if (was === undefined || now === undefined) throw new Error(`No snapshot for event ${from}`);
    const ids = run.world.candidates;
    const rank = (id: string): number => run.world.node(id).priority;
    const context: CaptionCheckContext = { record, was, now, events, step, ids, rank };
    // The shared checks cover the cluster's state even if the algorithm supplied the wording.
    const isShared =
      step === null || (key.startsWith('narration:') && step.event.kind === 'command');
    const shared = isShared ? verifySharedCaption(phrase, context, run) : { found: 0, wrong: [] };
    const checks = listPhraseChecks(this.phraseChecks, key);
    const json = JSON.stringify(values);
    const unknown = json.match(/\bn\d+\b/g)?.find((id) => !ids.includes(id));
    const wrong = [
      ...shared.wrong,
      ...findTemplateErrors(phrase, run.algorithm.presentation.texts.en),
    ];
    if (unknown !== undefined) wrong.push(`${key} names ${unknown}`);
    else if (!checks.every((check) => check(values, run.world, step, context)))
      wrong.push(`${key} fails with ${json}`);
    return { found: shared.found + checks.length, wrong };
  }
}
