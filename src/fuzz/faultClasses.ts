/**
 * The classes of faults and commands in a fuzz trial. Each class is enabled or disabled for the
 * whole trial.
 */
import { listAlgorithmVariants } from '../engine/algorithmVariants';
import type { Algorithm } from '../engine/protocol';
import {
  getAlgorithmActionNames,
  supportsClientRequests,
  getParamsChangeableDuringRun,
} from '../scenario/editing/algorithmCompatibility';
import type { FuzzTrialRandom } from './trialRandom';

export const FAULT_CLASSES = [
  'crash',
  'wipe',
  'pause',
  'partition',
  'cut',
  'block',
  'loss',
  'duplicate',
  'delay',
  'links',
  'params',
  'clock',
  'jump',
  'message',
  'timeout',
  'request',
  'act',
  'hold',
] as const;

export type FaultClass = (typeof FAULT_CLASSES)[number];

/**
 * Command classes that only give the cluster work to do. They violate no algorithm's assumptions.
 */
const HARMLESS_CLASSES: readonly FaultClass[] = ['request'];

/** Returns the fault classes that apply to at least one variant of the algorithm. */
export function listApplicableFaultClasses(
  algorithm: Algorithm,
  allowsDiskLoss: boolean,
): readonly FaultClass[] {
  const variants = listAlgorithmVariants(algorithm);
  return FAULT_CLASSES.filter((one) => {
    if (one === 'wipe') return allowsDiskLoss;
    if (one === 'request') return variants.some(supportsClientRequests);
    if (one === 'act')
      return variants.some((variant) => getAlgorithmActionNames(variant).length > 0);
    if (one === 'params')
      return variants.some((variant) => getParamsChangeableDuringRun(variant).length > 0);
    return true;
  });
}

/**
 * Picks the fault classes for a fuzz trial, each with probability 1/2. One trial in four gets only
 * one or two classes, so that properties that assume few faults are also tested.
 */
export function pickRandomFaultClasses(
  classes: readonly FaultClass[],
  random: FuzzTrialRandom,
): ReadonlySet<FaultClass> {
  const isGentle = random.chance(1, 4);
  const tossed = classes.filter(() => random.chance(1, 2));
  if (!isGentle) return new Set(tossed);
  const few = random.some(classes, 2);
  return new Set([...few, ...tossed.filter((one) => HARMLESS_CLASSES.includes(one))]);
}
