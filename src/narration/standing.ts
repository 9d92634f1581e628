/**
 * Explains the state of a paused run: which node is the leader and why, or what prevents an
 * election. Reads the world at the playhead.
 */
import type { NodeId, Phrase } from '../engine/protocol';
import type { RunView } from '../session/types';
import { attemptPhrase } from './attempts';
import { chronicleOf } from './chronicle';
import { obstacle } from './obstacle';
import { stateSentence } from './state';
import { NAMESPACE, phrase, word } from './words';

/** Describes the state of the cluster at the playhead, including the reason for it. */
export function standing(run: RunView): Phrase {
  return obstacle(run) ?? leader(run) ?? withWinner(run, stateSentence(run, run.playhead.us));
}

/** Adds the reason why a node won to a phrase that announces its election. */
function withWinner(run: RunView, state: Phrase): Phrase {
  const isElected = state.key.startsWith(`${NAMESPACE}:stateElected`);
  const said = isElected ? leadsBy(run, 'hasWon', String(state.values?.['node'])) : state;
  return said.values?.['why'] === word(`${NAMESPACE}:whyFromStart`) ? state : said;
}

/**
 * Describes the initial leader if the last event established it at time 0. Returns null for any
 * other event.
 */
export function fromStart(run: RunView): Phrase | null {
  const { event } = run.playhead;
  const [seat] = run.world.seats;
  if (seat === undefined || run.trace.timeUs(event - 1) > 0) return null;
  const begins = chronicleOf(run).factsIn(event - 1, event);
  if (!begins.some(({ fact }) => fact === 'seated')) return null;
  return leadsBy(run, 'leadsFromStart', seat.node, 'whyGiven');
}

/**
 * Explains why the sole, undisputed leader leads. Returns null if there is something more important
 * to report.
 */
function leader(run: RunView): Phrase | null {
  const { world } = run;
  const [seat, second] = world.seats;
  if (seat === undefined || second !== undefined || world.candidates.length === 1) return null;
  // During a network partition it is more important to report which nodes the leader cannot reach.
  if (world.groups.length > 1) return null;
  const believers = world.candidates.filter((id) => world.node(id).belief.leader === id);
  if (believers.join() !== seat.node) return null;
  return leadsBy(run, world.node(seat.node).paused ? 'leadsPaused' : 'leadsBy', seat.node);
}

/**
 * Creates the phrase `key`, or its variant with the attempt number, explaining why `node` is the
 * leader. `fallbackReason` is used if the node simply began the run as the leader.
 */
export function leadsBy(run: RunView, key: string, node: NodeId, given = 'whyFromStart'): Phrase {
  const { world, params, algorithm, playhead } = run;
  const { leadsBy: reason, electedBy } = algorithm.face;
  if (reason !== undefined) return phrase(key, { node, why: word(reason) });
  const believer = chronicleOf(run)
    .believers.after(playhead.event)
    .find((one) => one.node === node);
  const began = believer !== undefined && run.trace.kind(believer.since) === 'start';
  const why = electedBy?.({ node, world, params, began }) ?? null;
  if (why === null) return phrase(key, { node, why: word(`${NAMESPACE}:${given}`) });
  return attemptPhrase(run, key, believer?.attempt ?? null, { node, why: word(why) });
}
