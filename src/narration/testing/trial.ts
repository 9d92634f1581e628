/**
 * Test helper that generates all captions of one random run (event sentences, key events, cluster
 * state and dead ends) and verifies them against an independent record of the run.
 */
import { variantFor } from '../../engine/variants';
import type { Algorithm, Phrase, Step } from '../../engine/protocol';
import type { Trial } from '../../fuzz/schedule';
import { drawTrial } from '../../fuzz/schedule';
import { nodeIds } from '../../scenario/nodes';
import { beatsOf } from '../beats';
import { deadEnd } from '../deadEnd';
import { obstacle } from '../obstacle';
import { rivalsAfter } from '../rivals';
import { fromStart, standing } from '../standing';
import { stateSentence } from '../state';
import { sentenceOf } from '../stepSentence';
import { plainly } from './plainly';
import { say } from '../words';
import type { Court } from './claim';
import { cross } from './claim';
import { stepClaims } from './claimsSteps';
import { toldClaims } from './claimsTold';
import { claimsOf } from './faces';
import { Foretold } from './foretold';
import { Recording } from './record';
import { Witness } from './witness';

/** The result of verifying the captions of one run. */
export interface Told {
  readonly wrong: readonly string[];
  /** Sentences that matched no claim, and so could not be verified. */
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
export type Spoil = (said: Phrase, text: string) => string;

const EVENTS = 500;
/** The cluster state is described and verified once per this many events. */
const STATE_EVERY = 7;

const drawn = new WeakMap<Algorithm, Map<string, Trial>>();

/**
 * Returns the random trial for a seed. Cached, because generating a trial takes as long as running
 * it and some are verified several times.
 */
function trialOf(algorithm: Algorithm, seed: string): Trial {
  const known = drawn.get(algorithm) ?? new Map<string, Trial>();
  drawn.set(algorithm, known);
  const trial = known.get(seed) ?? drawTrial(algorithm, seed, { disks: true });
  known.set(seed, trial);
  return trial;
}

/** Verifies every caption of the random run with this seed. */
export function tellTrial(
  algorithm: Algorithm,
  seed: string,
  spoil: Spoil = (_said, text) => text,
): Told {
  const { scenario } = trialOf(algorithm, seed);
  const ids = nodeIds(scenario.nodes);
  // Read ranks from the run, because a scenario may assign them at random.
  const rank = (id: string): number => run.kernel.view.node(id).priority;
  const inWords = plainly(variantFor(algorithm, scenario.params).face.texts.en);
  const witness = new Witness();
  const wrong: string[] = [];
  const unchecked: string[] = [];
  const keys = new Set<string>();
  let sentences = 0;
  let claims = 0;
  const fateOf = ({ step }: Court): string =>
    step === null ? '' : run.trace.sent(step.event.message ?? 0).fate;
  const own = claimsOf(algorithm.id, String(scenario.params?.['variant']));
  const single = stepClaims(fateOf);
  const judge = (said: Phrase, from: number, events: number, step: Step | null): void => {
    const was = witness.after[from];
    const now = witness.after[events];
    if (was === undefined || now === undefined) throw new Error(`nothing is known of ${from}`);
    const text = spoil(said, say(said, inWords));
    const court: Court = { witness, was, now, events, step, ids, rank };
    // A presentation's sentences about the cluster state are checked with the general claims.
    const isOwn = step === null || said.key.startsWith('narration:');
    const general = step === null || step.event.kind === 'command' ? toldClaims : single;
    const { found, wrong: lies } = cross(isOwn || step === null ? general : own, text, court);
    keys.add(said.key);
    sentences++;
    claims += found;
    wrong.push(...lies.map((lie) => `${seed} event ${from}: ${lie}`));
    if (found === 0) unchecked.push(`${said.key}: ${text}`);
  };
  let lastUs = 0;
  const run: Recording = new Recording(scenario, algorithm, (step) => {
    const { number, us } = step.event;
    // Verify the state at a timestamp only once it is final, when the first event of a later
    // timestamp arrives.
    if (us > lastUs && number > 0) judge(stateSentence(run, lastUs), number - 1, number, null);
    lastUs = us;
    witness.see(step, run.trace, run.facts);
    judge(sentenceOf(step, run), number, number + 1, step);
    const began = fromStart(run);
    if (began !== null) judge(began, number, number + 1, null);
    if (number % STATE_EVERY !== 0) return;
    const rivals = rivalsAfter(run, number + 1);
    if (rivals !== null) judge(rivals, number, number + 1, null);
    const stuck = deadEnd(run);
    if (stuck !== null) judge(stuck.phrase, number, number + 1, null);
    judge(standing(run), number, number + 1, null);
    const way = obstacle(run);
    if (way === null) return;
    judge(way, number, number + 1, null);
    foretold.hear(say(way, inWords), us, number + 1);
  });
  const foretold = new Foretold(run.algorithm.face.periods(run.params).routineUs / 2 + 1000);
  for (let events = 0; events < EVENTS && run.kernel.step(); events++);
  for (const beat of beatsOf(run).all) {
    if (beat.kind !== 'ended' && beat.kind !== 'broken') {
      judge(beat.phrase, beat.event, beat.until, null);
    }
  }
  const isDeed = (event: number): boolean => run.trace.kind(event) === 'command';
  wrong.push(...foretold.broken(witness, isDeed).map((lie) => `${seed}: ${lie}`));
  return { wrong, unchecked, sentences, claims, keys };
}
