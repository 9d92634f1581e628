/**
 * A test helper that generates every caption of one random run and verifies it against an
 * independent record of the run.
 */
import type { Algorithm, TranslatablePhrase, Step } from '../../engine/protocol';
import type { FuzzTrial } from '../../fuzz/generateTrial';
import { generateFuzzTrial } from '../../fuzz/generateTrial';
import { getKeyEvents } from '../key-events/keyEventList';
import { findWhyRunIsStuck } from '../cluster-status/stuckClusterDetection';
import { describeLeadershipObstacle } from '../cluster-status/leadershipObstacleCaptions';
import { describeLeaderConflict } from '../cluster-status/leaderConflictCaptions';
import {
  describeInitialLeader,
  explainLeadershipStatus,
} from '../cluster-status/explainLeadershipStatus';
import { describeClusterState } from '../cluster-status/clusterStateCaptions';
import { describeStep } from '../captions/stepCaptions';
import { CaptionChecker } from './captionChecker';
import { CaptionPredictionChecker } from './captionPredictionChecker';

/** The result of verifying the captions of one run. */
export interface CaptionVerificationResult {
  readonly wrong: readonly string[];
  /** The keys of the captions that have no check. */
  readonly unchecked: readonly string[];
  readonly sentences: number;
  readonly claims: number;
  /** Template keys of the verified captions. */
  readonly keys: ReadonlySet<string>;
}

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

/** Verifies every caption of the random run with this seed, or of the given scenario. */
export function verifyTrialCaptions(
  algorithm: Algorithm,
  seed: string,
  scenario = getTrial(algorithm, seed).scenario,
): CaptionVerificationResult {
  const wrong: string[] = [];
  const unchecked: string[] = [];
  const keys = new Set<string>();
  let sentences = 0;
  let claims = 0;
  const verify = (
    sentence: TranslatablePhrase,
    from: number,
    events: number,
    step: Step | null,
  ): void => {
    const { found, wrong: errors } = checker.check(sentence, from, events, step);
    keys.add(sentence.key);
    sentences++;
    claims += found;
    wrong.push(...errors.map((error) => `${seed} event ${from}: ${error}`));
    if (found === 0) unchecked.push(sentence.key);
  };
  let lastUs = 0;
  const checker: CaptionChecker = new CaptionChecker(scenario, algorithm, (step) => {
    const { number, us } = step.event;
    // Verify the state at a timestamp only once it is final, when the first event of a later
    // timestamp arrives.
    if (us > lastUs && number > 0)
      verify(describeClusterState(run, lastUs), number - 1, number, null);
    lastUs = us;
    checker.recordStep(step);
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
  const { run } = checker;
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
