/**
 * Textbook timing: every message takes one time unit (1 ms), channels are FIFO and background
 * timers do not start. These are defaults, which a scenario's `network` and `params` override.
 */
import { selectAlgorithmVariant } from '../engine/algorithmVariants';
import type { ScenarioParams } from '../engine/commands/applyParamChanges';
import type { Algorithm, NetworkLinkSettings, NodeId, TextbookTiming } from '../engine/protocol';
import { getOwnProperty } from '../lib/collections/getOwnProperty';
import { getCandidateIds } from './expandNodeList';
import type { Scenario } from './types';

/** One message delay under textbook timing, in microseconds. */
export const TEXTBOOK_DELAY_US = 1000;

export const TEXTBOOK_NETWORK = { delayMs: 1, fifo: true } as const satisfies NetworkLinkSettings;

/** Returns the selected variant's textbook settings, or undefined under any other timing. */
export function getTextbookTiming(
  { timing, params }: Pick<Scenario, 'timing' | 'params'>,
  algorithm: Algorithm,
): TextbookTiming | undefined {
  return timing === 'textbook'
    ? selectAlgorithmVariant(algorithm, params).textbookTiming
    : undefined;
}

type GivenParams = Pick<Scenario, 'params' | 'nodes'>;

/** Null turns a timeout off. */
const listGivenNames = (params: ScenarioParams = {}): readonly string[] =>
  Object.entries(params).flatMap(([name, value]) => (value === null ? [] : name));

/** Lists the parameters that the scenario gives for one node, or else for any node. */
function listGivenParams({ params, nodes }: GivenParams, node?: NodeId): readonly string[] {
  const listed = typeof nodes === 'number' ? [] : nodes.filter(({ id }) => id === (node ?? id));
  return [params, ...listed.map((one) => one.params)].flatMap((given) => listGivenNames(given));
}

/** Returns the defaults that the given timeouts bring along, such as a heartbeat interval. */
export function getImpliedParams(
  scenario: GivenParams,
  { timerParams }: TextbookTiming,
): ScenarioParams {
  const implied = listGivenParams(scenario).flatMap((name) => {
    const param = getOwnProperty(timerParams, name);
    return param !== undefined && 'starts' in param ? Object.entries(param.implies ?? {}) : [];
  });
  return Object.fromEntries(implied);
}

/**
 * Returns the timeouts that the scenario does not give, but that apply because of those that it does,
 * such as the ping timeout of a given ping interval.
 */
export function getDependentTimeouts(
  scenario: GivenParams,
  textbook: TextbookTiming,
): ScenarioParams {
  const given = listGivenParams(scenario);
  const needed = Object.entries(textbook.params).filter(([name]) => {
    const param = getOwnProperty(textbook.timerParams, name);
    return param !== undefined && 'needs' in param && given.includes(param.needs);
  });
  const all = [...needed, ...Object.entries(getImpliedParams(scenario, textbook))];
  return Object.fromEntries(all.filter(([name]) => scenario.params?.[name] === undefined));
}

function listActiveParams(
  scenario: GivenParams,
  textbook: TextbookTiming,
  node?: NodeId,
): readonly string[] {
  return [
    ...listGivenParams(scenario, node),
    ...listGivenNames(getImpliedParams(scenario, textbook)),
  ];
}

/** Lists the background timers that start, always or because their timeouts are given: on one node, or else on any. */
export function listStartedTimers(
  scenario: GivenParams,
  textbook: TextbookTiming,
  node?: NodeId,
): readonly string[] {
  const given = listActiveParams(scenario, textbook, node).flatMap((name) => {
    const param = getOwnProperty(textbook.timerParams, name);
    return param !== undefined && 'starts' in param ? param.starts : [];
  });
  return [...(textbook.startedTimers ?? []), ...given];
}

/** True if a `set` command for these nodes cannot apply the parameter, because its timer never starts. */
export function isTimerParamOff(
  scenario: Scenario,
  algorithm: Algorithm,
  name: string,
  nodes: readonly NodeId[] = getCandidateIds(scenario.nodes),
): boolean {
  const textbook = getTextbookTiming(scenario, algorithm);
  const param = getOwnProperty(textbook?.timerParams, name);
  if (textbook === undefined || param === undefined) return false;
  const needed = 'needs' in param ? param.needs : name;
  return nodes.some((node) => !listActiveParams(scenario, textbook, node).includes(needed));
}

/** Returns one sentence for each timeout that the scenario gives, but that cannot apply. */
export function listUnusedTimeoutWarnings(
  scenario: Scenario,
  algorithm: Algorithm,
): readonly string[] {
  const textbook = getTextbookTiming(scenario, algorithm);
  if (textbook === undefined) return [];
  const given = listGivenParams(scenario);
  const unused = given.flatMap((name) => {
    const param = getOwnProperty(textbook.timerParams, name);
    return param !== undefined && 'needs' in param && !given.includes(param.needs)
      ? `Under textbook timing, ${name} has no effect unless ${param.needs} is given too.`
      : [];
  });
  const ids = getCandidateIds(scenario.nodes);
  const tooLate = (scenario.commands ?? []).flatMap((command) => {
    if (command.do !== 'set' || !('params' in command)) return [];
    // A target such as "leader" can be any node.
    const targets = 'node' in command ? [command.node ?? ids].flat() : ids;
    const nodes = targets.every((id) => ids.includes(id)) ? targets : ids;
    return listGivenNames(command.params)
      .filter((name) => isTimerParamOff(scenario, algorithm, name, nodes))
      .map(
        (name) =>
          `Under textbook timing, a set command cannot start a timer, so it changes ${name} only on nodes whose timer is turned on in params.`,
      );
  });
  return [...new Set([...unused, ...tooLate])];
}
