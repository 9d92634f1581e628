/**
 * Divides a run under textbook timing into rounds of one message delay. In round k, the nodes act
 * at time k - 1, and the messages that they send travel until time k.
 */
import type { Micros } from '../../engine/protocol';
import { countStartupEvents } from '../../lib/countStartupEvents';
import type { RunView } from '../../session/types';

/** Textbook timing defines one message delay as 1 ms. */
export const ROUND_US = 1000;

export function hasRounds({ scenario }: Pick<RunView, 'scenario'>): boolean {
  return scenario.timing === 'textbook';
}

/** Returns the number of the round that contains `us`, counting from 1. */
export function getRoundNumber(us: Micros): number {
  return Math.floor(us / ROUND_US) + 1;
}

/** Returns the last instant of a round, when its messages are about to be delivered. */
export function getRoundEndUs(round: number): Micros {
  return round * ROUND_US - 1;
}

/**
 * Returns the event count at which an exercise is shown before it plays. Nodes take on the scenario's
 * logs, terms and leader only when they start up, so the question includes these events.
 */
export function getStartEvent(run: RunView): number {
  return hasRounds(run) && run.scenario.initial !== undefined ? countStartupEvents(run) : 0;
}
