/** Property G4: the number of messages in a fault-free Chang-Roberts election. */
import type { RingParams } from '../protocol/types';
import type { NodeId, Step } from '../../../engine/protocol';
import { breach, history, remembering } from '../../../properties/history';
import type { Breach, Property } from '../../../properties/types';
import { ASSUMES, assumedOf, roundOf } from './surroundings';
import type { Round } from './surroundings';

/** Inclusive bounds on a message count. */
type Bounds = readonly [least: number, most: number];

function outside(step: Step, what: string, count: number, [least, most]: Bounds): Breach | null {
  if (count >= least && count <= most) return null;
  const wanted = least === most ? `${least}` : `${least} to ${most}`;
  return breach(step, `the election took ${count} ${what} instead of ${wanted}`, []);
}

function checkCounts(step: Step, n: number, began: readonly NodeId[], round: Round): Breach | null {
  const { election, announced } = round.counts();
  if (began.length === n) {
    const bounds: Bounds = [2 * n - 1, (n * (n + 1)) / 2];
    return (
      outside(step, 'ELECTION messages', election, bounds) ??
      outside(step, 'ELECTED messages', announced, [n, n])
    );
  }
  return outside(step, 'messages in total', election + announced, [2 * n, 3 * n - 1]);
}

export const messageCounts: Property = {
  id: 'G4',
  kind: 'COUNT',
  claim:
    'On a ring of n nodes, an election with one initiator takes 2n to 3n - 1 messages. If all nodes are initiators, it takes at most n(n + 1)/2 + n.',
  assumes: `${ASSUMES} Messages are not reordered.`,
  source:
    'Chang, Roberts 1979; Coulouris et al., ring-based election: 3n - 1 messages in the worst case',
  start: (run) => {
    const { variant } = run.params as RingParams;
    const n = run.candidates.length;
    const round = roundOf(run.candidates);
    const done = history<'counted', boolean>();
    const isCounted = variant === 'chang-roberts' && n > 1;
    return remembering([...round.memory, done], {
      see: (step) => {
        round.see(step);
        const began = round.initiators();
        if (!isCounted || began.length === 0 || !round.isOver(step.world)) return null;
        // The bounds are for one election among n live nodes, started by one of them or by all.
        const hasBounds =
          !round.hasOverlap() &&
          (began.length === 1 || began.length === n) &&
          run.candidates.every((id) => step.world.node(id).up);
        const wrong = hasBounds ? checkCounts(step, n, began, round) : null;
        if (hasBounds) done.set('counted', true);
        round.close();
        return wrong;
      },
      assumed: (ledger, world) => {
        const assumed = assumedOf(run, ledger, world, round);
        if (!assumed.held || ledger.reordered === 0) return assumed;
        return { held: false, why: 'messages were reordered' };
      },
      occurred: () => done.get('counted') === true,
    });
  },
};
