/** Applies What if?'s changes to a run's cluster. The names stay. */
import { selectAlgorithmVariant } from '../../engine/algorithmVariants';
import { loadProperties } from '../../properties/registry';
import { switchBugOff, switchBugOn } from '../../scenario/bugSettings';
import { getParamsWithDefaults } from '../../scenario/buildRunSpec';
import { DEFAULT_NETWORK_DELAY_MS } from '../../scenario/defaultSettings';
import { editScenario } from '../../scenario/editing/editScenario';
import { mapNodes } from '../../scenario/editing/mapNodes';
import { omitKeys, omitTexts, pickKeys } from '../../scenario/editing/scenarioKeys';
import { swapNodesInScenarioSetup } from '../../scenario/editing/swapNodes';
import { findDefinition } from '../../scenario/exercise/definitions';
import { isStartCommand } from '../../scenario/exercise/exerciseScenario';
import { listByRank, resizeExercise } from '../../scenario/exercise/resizeExercise';
import { getCandidateIds, mapNodeParams, omitNodeParams } from '../../scenario/expandNodeList';
import { getMenuEntry, getOpeningSetup } from '../../scenario/library/algorithmCatalog';
import { getEntryOf } from '../../scenario/library/algorithmEntries';
import { findBug } from '../../scenario/loadBugs';
import { loadScenarioAlgorithm } from '../../scenario/loadWorkload';
import { areNodesNumbered } from '../../scenario/numberedNodes';
import type { Result, Scenario } from '../../scenario/types';
import { validateScenario } from '../../scenario/validation/validateScenario';
import { getSharedCommands } from '../exercises/alignComparedExercises';
import { isExercise } from '../exercises/exerciseTime';
import { getDelayMs, readTimeout } from './settings';
import type { ChangedSetup, OriginalRun, WhatIfChanges } from './types';

/** The delay that the algorithms' default timeouts allow for. */
const USUAL_DELAY_MS = 10;

/** Multiplies every duration in a value, such as a range or a distribution. */
const scale = <T>(value: T, factor: number): T =>
  JSON.parse(JSON.stringify(value), (_, one: unknown) =>
    typeof one === 'number' ? Math.round(1000 * one * factor) / 1000 : one,
  ) as T;

/** Scales the durations among the named parameters, also where a node has its own. */
function scaleParams({ scenario, algorithm }: OriginalRun, factor: number, only = 'Ms'): Scenario {
  const all = getParamsWithDefaults(scenario, selectAlgorithmVariant(algorithm, scenario.params));
  const pick = (params: typeof all): typeof all =>
    Object.fromEntries(Object.entries(params).filter(([name]) => name.endsWith(only)));
  const nodes = mapNodeParams(scenario.nodes, (own) => ({ ...own, ...scale(pick(own), factor) }));
  return { ...scenario, nodes, params: { ...scenario.params, ...scale(pick(all), factor) } };
}

function resize(scenario: Scenario, count: number): Scenario {
  const own = typeof scenario.nodes === 'number' ? [] : scenario.nodes;
  const former = getCandidateIds(scenario.nodes);
  const usual = editScenario(scenario, { nodes: count }).nodes;
  const added = getCandidateIds(count + own.length).filter((id) => !former.includes(id));
  const ids = areNodesNumbered(usual) ? getCandidateIds(usual) : [...former, ...added];
  const list = ids.slice(0, count).map((id) => own.find((one) => one.id === id) ?? { id });
  const resized = resizeExercise(scenario, own.length === 0 ? count : list);
  const isGone = (id: string): boolean => former.includes(id) && !list.some((one) => one.id === id);
  return mapNodes(resized, (id) => (isGone(id) ? undefined : id));
}

function replaceAlgorithm(scenario: Scenario, id: string): Scenario {
  const entry = getMenuEntry(id);
  const { algorithm, params } = scenario.timing ? entry : getOpeningSetup(entry);
  const { leader, down, timers } = scenario.initial ?? {};
  // Some exercises have no leader, because nothing in them would end its lease.
  const hasLeader = !scenario.timing || findDefinition(entry)?.fields.includes('leader');
  const initial = {
    ...(hasLeader && leader && { leader }),
    ...(down && { down }),
    ...(timers && { timers }),
  };
  const { fifo: _fifo, ...links } = scenario.network ?? {};
  return {
    ...omitKeys(scenario, 'perAlgorithm'),
    ...pickKeys(scenario, 'workload'),
    algorithm,
    ...(params && { params }),
    nodes: omitNodeParams(scenario.nodes),
    network: { ...links, ...editScenario(scenario, { algorithm }).network },
    initial,
  };
}

/** Most algorithms would depose any other leader. */
function promoteLeader(scenario: Scenario): Scenario {
  const { leader, down = [] } = scenario.initial ?? {};
  const highest = listByRank(scenario.nodes).findLast((id) => id === leader || !down.includes(id));
  return leader === undefined ? scenario : swapNodesInScenarioSetup(scenario, [leader, highest!]);
}

/** Also loads the code and the properties that the changed run needs. */
export async function changeSetup(
  original: OriginalRun,
  changes: WhatIfChanges,
): Promise<Result<ChangedSetup>> {
  const { id } = getEntryOf(original.scenario);
  const [count, usualMs] = [getCandidateIds(original.scenario.nodes).length, getDelayMs(original)];
  const { algorithm: entry = id, nodes = count, delayMs = usualMs, fencing, bug } = changes;
  const { seed, crashesMajority = false } = changes;
  let scenario = { ...omitTexts(original.scenario, 'view', 'commands'), ...(seed && { seed }) };
  if (nodes !== count) scenario = resize(scenario, nodes);
  const resized = { scenario, algorithm: original.algorithm };
  if (entry !== id) scenario = replaceAlgorithm(scenario, entry);
  if (entry !== id || (nodes !== count && !scenario.timing)) scenario = promoteLeader(scenario);
  if (bug !== undefined) scenario = switchBugOff(scenario);
  const found = bug ? await findBug(scenario.algorithm, bug) : undefined;
  if (found?.ok === false) return found;
  if (found) scenario = switchBugOn(scenario, found.value);
  const fence = fencing ? 'bank' : 'none';
  if (fencing !== undefined && scenario.workload)
    scenario = { ...scenario, workload: { ...scenario.workload, fence } };
  const algorithm = scenario.program ? original.algorithm : await loadScenarioAlgorithm(scenario);
  await Promise.all([loadProperties(algorithm), loadProperties(original.algorithm)]);
  const scalesTimeouts = entry !== id && !scenario.timing && usualMs > USUAL_DELAY_MS;
  if (scalesTimeouts) scenario = scaleParams({ scenario, algorithm }, usualMs / USUAL_DELAY_MS);
  const timeout = readTimeout({ scenario, algorithm });
  const factor = timeout && changes.timeoutMs ? changes.timeoutMs / timeout.value : 1;
  if (factor !== 1) scenario = scaleParams({ scenario, algorithm }, factor, timeout!.param.name);
  if (delayMs !== usualMs) {
    const { delayMs: given = DEFAULT_NETWORK_DELAY_MS, ...network } = scenario.network ?? {};
    scenario = { ...scenario, network: { ...network, delayMs: scale(given, delayMs / usualMs) } };
  }
  const keepsTiming = factor === 1 && delayMs === usualMs && !seed;
  const keepsCommands = entry === id && nodes === count && keepsTiming;
  if (!keepsCommands) scenario = omitKeys(scenario, 'shiftMs');
  if (!isExercise(original.scenario)) scenario = omitKeys(scenario, 'untilMs');
  // An exercise that its parameters start needs a command for that in another algorithm.
  if (entry !== id && !original.scenario.commands?.some(isStartCommand))
    scenario = { ...scenario, commands: getSharedCommands(resized, { scenario, algorithm }) };
  const checked = validateScenario(scenario, algorithm, 'link');
  const setup = { algorithm, scalesTimeouts, keepsCommands, crashesMajority };
  return checked.ok ? { ok: true, value: { ...setup, scenario: checked.value } } : checked;
}
