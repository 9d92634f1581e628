/**
 * How things stand and why, for a paused run: who leads and by what, or what keeps everybody from it. Read from the
 * world at the playhead.
 */
import type { NodeId, Phrase } from '../engine/protocol';
import type { RunView } from '../session/types';
import { attemptPhrase } from './attempts';
import { chronicleOf } from './chronicle';
import { obstacle } from './obstacle';
import { stateSentence } from './state';
import { NAMESPACE, phrase, word } from './words';

/** How things stand at the playhead, with the reason. */
export function standing(run: RunView): Phrase {
  return obstacle(run) ?? leader(run) ?? withWinner(run, stateSentence(run, run.playhead.us));
}

/** Of one that has just won, why it has. */
function withWinner(run: RunView, state: Phrase): Phrase {
  const isElected = state.key.startsWith(`${NAMESPACE}:stateElected`);
  const said = isElected ? leadsBy(run, 'hasWon', String(state.values?.['node'])) : state;
  return said.values?.['why'] === word(`${NAMESPACE}:whyFromStart`) ? state : said;
}

/** Who leads from the start, told of the event by which all know it; null: any other event. */
export function fromStart(run: RunView): Phrase | null {
  const { event } = run.playhead;
  const [seat] = run.world.seats;
  if (seat === undefined || run.trace.timeUs(event - 1) > 0) return null;
  const begins = chronicleOf(run).factsIn(event - 1, event);
  if (!begins.some(({ fact }) => fact === 'seated')) return null;
  return leadsBy(run, 'leadsFromStart', seat.node, 'whyGiven');
}

/** The only leader, if nobody else takes itself for one; null: there is more to say than why it leads. */
function leader(run: RunView): Phrase | null {
  const { world } = run;
  const [seat, second] = world.seats;
  if (seat === undefined || second !== undefined || world.candidates.length === 1) return null;
  // Beside a torn network it matters more who is out of its reach.
  if (world.groups.length > 1) return null;
  const believers = world.candidates.filter((id) => world.node(id).belief.leader === id);
  if (believers.join() !== seat.node) return null;
  return leadsBy(run, world.node(seat.node).paused ? 'leadsPaused' : 'leadsBy', seat.node);
}

/**
 * A sentence of this key, or the one with the number of the try, that says why this node leads. `given`: the reason
 * where there is none but that the run began so.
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
