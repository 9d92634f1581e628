/**
 * Computes a run's parameters at the playhead, in scenario units: the scenario's values, the
 * defaults, and any changes made by commands so far.
 */
import type { GivenParams } from '../engine/params';
import { filledParams } from '../scenario/assemble';
import type { RunView } from './types';

type Run = Pick<RunView, 'scenario' | 'algorithm' | 'facts' | 'playhead'>;

/** Returns all parameters by name, including the variant. Ranges are always pairs. */
export function paramsNow({ scenario, algorithm, facts, playhead }: Run): GivenParams {
  const set = facts.findLast((fact) => fact.fact === 'params' && fact.event < playhead.event);
  return set?.fact === 'params' ? set.params : filledParams(scenario, algorithm);
}
