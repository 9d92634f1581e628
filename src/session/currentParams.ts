/**
 * Computes a run's parameters at the playhead, in scenario units: the scenario's values, the
 * defaults, and any changes made by commands so far.
 */
import type { ScenarioParams } from '../engine/commands/applyParamChanges';
import { getParamsWithDefaults } from '../scenario/buildRunSpec';
import type { RunView } from './types';

type Run = Pick<RunView, 'scenario' | 'algorithm' | 'facts' | 'playhead'>;

/** Returns all parameters by name, including the variant. Ranges are always pairs. */
export function getParamsAtPlayhead({ scenario, algorithm, facts, playhead }: Run): ScenarioParams {
  const set = facts.findLast((fact) => fact.fact === 'params' && fact.event < playhead.event);
  return set?.fact === 'params' ? set.params : getParamsWithDefaults(scenario, algorithm);
}
