/**
 * A test helper that generates every caption of one random run and verifies it against an
 * independent record of the run.
 */
import { selectAlgorithmVariant } from '../../engine/algorithmVariants';
import type { Algorithm, TranslatablePhrase, Step } from '../../engine/protocol';
import type { FuzzTrial } from '../../fuzz/generateTrial';
import { generateFuzzTrial } from '../../fuzz/generateTrial';
import { getCandidateIds } from '../../scenario/expandNodeList';
import { getKeyEvents } from '../keyEventList';
import { findWhyRunIsStuck } from '../stuckClusterDetection';
import { describeLeadershipObstacle } from '../leadershipObstacleCaptions';
import { describeLeaderConflict } from '../leaderConflictCaptions';
import { describeInitialLeader, explainLeadershipStatus } from '../explainLeadershipStatus';
import { describeClusterState } from '../clusterStateCaptions';
import { describeStep } from '../stepCaptions';
import { createTestTranslator } from './testTranslator';
import { formatPhrase } from '../phraseFormat';
import type { CaptionCheckContext } from './captionClaimHelpers';
import { listPhraseChecks, mergePhraseChecks, verifyCaptionClaims } from './captionClaimHelpers';
import { createGenericStepPhraseChecks } from './genericStepCaptionClaims';
import { verifySharedCaption } from './generalCaptionClaims';
import { getAlgorithmCaptionClaims, getAlgorithmPhraseChecks } from './loadCaptionClaims';
import { CaptionPredictionChecker } from './captionPredictionChecker';
import { RecordedRun } from './recordedRun';
import { IndependentRunRecord } from './independentRunRecord';

/** The result of verifying the captions of one run. */
export interface CaptionVerificationResult {
  readonly wrong: readonly string[];
  /** The captions that no check recognized, and that therefore could not be verified. */
  readonly unchecked: readonly string[];
  readonly sentences: number;
  readonly claims: number;
  /** Template keys of the verified captions. */
  readonly keys: ReadonlySet<string>;
}

/**
 * Rewrites a caption before it is verified, for example to inject an error that the checks must
 * detect.
 */
export type CaptionTransform = (sentence: TranslatablePhrase, text: string) => string;

const MAX_EVENTS = 500;
/** The cluster state is described and verified once per this many events. */
const STATE_CHECK_INTERVAL = 7;

const trialCache = new WeakMap<Algorithm, Map<string, FuzzTrial>>();

/**
 * Returns the random trial for a seed. Cached, because generating a trial takes as long as running
 * it and some are verified several times.
 */
function getTrial(algorithm: Algorithm, seed: string): FuzzTrial {
  const known = trialCache.get(algorithm) ?? new Map<string, FuzzTrial>();
  trialCache.set(algorithm, known);
  const trial = known.get(seed) ?? generateFuzzTrial(algorithm, seed, { disks: true });
  known.set(seed, trial);
  return trial;
}

/** Verifies every caption of the random run with this seed. */
export function verifyTrialCaptions(
  algorithm: Algorithm,
  seed: string,
  transform: CaptionTransform = (_sentence, text) => text,
): CaptionVerificationResult {
  const { scenario } = getTrial(algorithm, seed);
  const ids = getCandidateIds(scenario.nodes);
  // Read ranks from the run, because a scenario may assign them at random.
  const rank = (id: string): number => run.kernel.view.node(id).priority;
  const translate = createTestTranslator(
    selectAlgorithmVariant(algorithm, scenario.params).presentation.texts.en,
  );
  const record = new IndependentRunRecord();
  const wrong: string[] = [];
  const unchecked: string[] = [];
  const keys = new Set<string>();
  let sentences = 0;
  let claims = 0;
  const variant = String(scenario.params?.['variant'] ?? algorithm.variantNames[0]);
  const algorithmChecks = getAlgorithmCaptionClaims(algorithm.id, variant);
  const phraseChecks = mergePhraseChecks(
    createGenericStepPhraseChecks((message) => run.trace.sent(message).fate),
    getAlgorithmPhraseChecks(algorithm.id, variant),
  );
  const verify = (
    sentence: TranslatablePhrase,
    from: number,
    events: number,
    step: Step | null,
  ): void => {
    const was = record.after[from];
    const now = record.after[events];
    if (was === undefined || now === undefined) throw new Error(`No snapshot for event ${from}`);
    const text = transform(sentence, formatPhrase(sentence, translate));
    const context: CaptionCheckContext = { record, was, now, events, step, ids, rank };
    // Use the general checks for captions about the cluster's state, even if the algorithm supplied
    // the wording.
    const isOwn = step === null || sentence.key.startsWith('narration:');
    const isShared = isOwn && (step === null || step.event.kind === 'command');
    const { found, wrong: errors } = isShared
      ? verifySharedCaption(sentence, context, run)
      : verifyCaptionClaims(isOwn ? [] : algorithmChecks, text, context);
    keys.add(sentence.key);
    sentences++;
    claims += found;
    wrong.push(...errors.map((error) => `${seed} event ${from}: ${error}`));
    const checks = listPhraseChecks(phraseChecks, sentence.key);
    claims += checks.length;
    if (!checks.every((check) => check(sentence.values ?? {}, run.world, step, context)))
      wrong.push(`${seed} event ${from}: ${sentence.key}: ${text}`);
    if (found + checks.length === 0) unchecked.push(`${sentence.key}: ${text}`);
  };
  let lastUs = 0;
  const run: RecordedRun = new RecordedRun(scenario, algorithm, (step) => {
    const { number, us } = step.event;
    // Verify the state at a timestamp only once it is final, when the first event of a later
    // timestamp arrives.
    if (us > lastUs && number > 0)
      verify(describeClusterState(run, lastUs), number - 1, number, null);
    lastUs = us;
    record.recordStep(step, run.trace, run.facts);
    verify(describeStep(step, run), number, number + 1, step);
    const began = describeInitialLeader(run);
    if (began !== null) verify(began, number, number + 1, null);
    if (number % STATE_CHECK_INTERVAL !== 0) return;
    const conflict = describeLeaderConflict(run, number + 1);
    if (conflict !== null) verify(conflict, number, number + 1, null);
    const stuck = findWhyRunIsStuck(run);
    if (stuck !== null) verify(stuck.phrase, number, number + 1, null);
    verify(explainLeadershipStatus(run), number, number + 1, null);
    const blocker = describeLeadershipObstacle(run);
    if (blocker === null) return;
    verify(blocker, number, number + 1, null);
    predictions.recordPrediction(blocker, number + 1);
  });
  const predictions = new CaptionPredictionChecker();
  for (let events = 0; events < MAX_EVENTS && run.kernel.step(); events++);
  for (const keyEvent of getKeyEvents(run).all) {
    // A single node that joins an election or changes its leader can get its step's caption, which was
    // verified above.
    const isStepCaption =
      (keyEvent.kind === 'joined' && keyEvent.node !== null) ||
      keyEvent.phrase.key.startsWith('say.');
    if (keyEvent.kind !== 'ended' && keyEvent.kind !== 'broken' && !isStepCaption) {
      verify(keyEvent.phrase, keyEvent.event, keyEvent.until, null);
    }
  }
  wrong.push(...predictions.findFailures(run).map((error) => `${seed}: ${error}`));
  return { wrong, unchecked, sentences, claims, keys };
}
