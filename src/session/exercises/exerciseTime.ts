/** How an exercise measures time, and when its question ends. */
import type { NodeId, SentMessageRecord } from '../../engine/protocol';
import { getCandidateIds } from '../../scenario/expandNodeList';
import { getFixedDelayMs, getTimeUnit, hasGivenDelays } from '../../scenario/displayUnit';
import type { Scenario } from '../../scenario/types';
import { DEFAULT_HEADLESS_UNTIL_MS } from '../runToEnd';
import { appendTimeUnit } from '../../lib/textFormats';

export function formatDuration(scenario: Scenario, amount: number | string): string {
  return appendTimeUnit(amount, getTimeUnit(scenario));
}

export const formatInstant = ({ timing }: Scenario, ms: number): string =>
  timing === 'textbook' ? `time ${ms}` : `${ms} ms`;

/**
 * Returns the time up to which the question asks, or null if it is about the whole run. A twist can keep
 * an election going forever. Without one, an end time only cuts the answer short.
 */
export function findQuestionEnd(scenario: Scenario): number | null {
  const { untilMs = DEFAULT_HEADLESS_UNTIL_MS, commands = [], nodes } = scenario;
  const hasTwist =
    hasGivenDelays(scenario) ||
    commands.some((command) => command.atMs !== 0 || command.do !== 'timeout') ||
    [scenario, ...(typeof nodes === 'number' ? [] : nodes)].some(({ params = {} }) =>
      Object.keys(params).some((name) => name.endsWith('Ms')),
    );
  return hasTwist && untilMs !== DEFAULT_HEADLESS_UNTIL_MS ? untilMs : null;
}

const hasFixedDelay = (network: Scenario['network'], from: NodeId, to: NodeId): boolean =>
  getFixedDelayMs(network?.links?.[`${from}>${to}`]?.delayMs ?? network?.delayMs) !== null;

/** True for a question in milliseconds: it has an end, and gives the delay of every link between live nodes. */
export function hasExplicitTiming(scenario: Scenario): boolean {
  const { nodes, initial, network, workload, point, bug, view } = scenario;
  if (workload !== undefined || !hasGivenDelays(scenario) || findQuestionEnd(scenario) === null)
    return false;
  // A demonstration or a counterexample fixes the common delay only to be easy to follow.
  const given =
    (point ?? bug ?? view?.explain) === undefined ? network : { links: network?.links ?? {} };
  const live = getCandidateIds(nodes).filter((id) => !initial?.down?.includes(id));
  return live.every((from) => live.every((to) => from === to || hasFixedDelay(given, from, to)));
}

/** True for a message to a crashed node on a link whose delay is random. It must not add to the answer's time. */
export function isUntimed(
  { timing, network, initial }: Scenario,
  { from, to, fate }: SentMessageRecord,
): boolean {
  if (timing === 'textbook' || fate === 'delivered' || !initial?.down?.includes(to)) return false;
  return !hasFixedDelay(network, from, to);
}

/** An exercise in milliseconds has a stop time and the delay of each link. */
export const isExercise = (scenario: Scenario): boolean =>
  scenario.branch === undefined &&
  (scenario.timing === 'textbook' ||
    hasExplicitTiming({ ...scenario, network: { links: scenario.network?.links ?? {} } }));
