/**
 * Checks the initial terms, votes and logs. Each protocol layer that has terms decides which
 * combinations a real run could reach.
 */
import { selectAlgorithmVariant } from '../../engine/algorithmVariants';
import type { Algorithm } from '../../engine/protocol';
import { buildRunSpec } from '../buildRunSpec';
import type { ValidationProblemCollector } from './semanticValidation';
import type { Scenario } from '../types';
import { formatOrList } from './validationProblems';

/** Returns the kind of node that has terms and the check for them, or null if there is none. */
function findLayerWithTerms({ kinds }: Algorithm) {
  for (const [kind, { parts }] of Object.entries(kinds)) {
    const { checkInitialTerms: check, explainImpossibleLogs } =
      Object.values(parts).find((part) => part.checkInitialTerms) ?? {};
    if (check !== undefined) return { kind, check, explainImpossibleLogs };
  }
  return null;
}

/** Adds problems to `found`. The scenario must have passed all other checks. */
export function checkInitialTerms(
  scenario: Scenario,
  algorithm: Algorithm,
  found: ValidationProblemCollector,
): void {
  const { terms, votedFor } = scenario.initial ?? {};
  if ((terms ?? votedFor) === undefined) return;
  const layer = findLayerWithTerms(selectAlgorithmVariant(algorithm, scenario.params));
  const { actors, params, initial } = buildRunSpec(scenario, algorithm);
  if (layer === null || initial.state === null) {
    const problem = `${algorithm.id} does not support initial terms or votes here.`;
    return found.add(['initial'], problem, 'Remove "terms" and "votedFor" from "initial".');
  }
  const all = actors.filter(({ kind }) => kind === layer.kind).map(({ id }) => id);
  const named = {
    terms: Object.keys(terms ?? {}),
    votedFor: Object.entries(votedFor ?? {}).flat(),
  };
  for (const [key, ids] of Object.entries(named)) {
    const other = ids.find((id) => id !== null && !all.includes(id));
    if (other === undefined) continue;
    return found.add(['initial', key], `${other} has no term.`, `Use ${formatOrList(all)}.`);
  }
  for (const { path, problem, hint } of layer.check(initial.state, { all, params })) {
    found.add(['initial', ...path], problem, hint);
  }
}

/** Returns a warning if no run can reach the initial logs of a valid scenario, or else null. */
export function findInitialLogsWarning(scenario: Scenario, algorithm: Algorithm): string | null {
  if (scenario.initial?.logs === undefined) return null;
  const layer = findLayerWithTerms(selectAlgorithmVariant(algorithm, scenario.params));
  if (layer?.explainImpossibleLogs === undefined) return null;
  const { actors, params, initial } = buildRunSpec(scenario, algorithm);
  const all = actors.filter(({ kind }) => kind === layer.kind).map(({ id }) => id);
  const reason = initial.state && layer.explainImpossibleLogs(initial.state, { all, params });
  return reason && `No real run reaches these logs and terms. ${reason}`;
}
