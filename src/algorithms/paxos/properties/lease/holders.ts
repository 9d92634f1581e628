/**
 * Properties PL1 and PL2: there are never two leaseholders. PL1 uses the holders' own timers, which
 * is what the lease guarantees. PL2 uses their beliefs, which can outlast the lease during a pause.
 */
import type { LeaseParams } from '../../protocol/types';
import type { Fact, NodeId } from '../../../../engine/protocol';
import { breach, cell, remembering } from '../../../../properties/history';
import type { Breach, Property } from '../../../../properties/types';
import { ASSUMES, assumedOf, surroundings } from './surroundings';
import { ms, ofLease, ownTimer, stepped } from './view';

export const oneLease: Property = ofLease({
  id: 'PL1',
  kind: 'IF',
  claim: 'Two nodes never hold the lease at the same time.',
  assumes: ASSUMES,
  source: 'PaxosLease, section 4: the lease invariant',
  start: (run) => {
    const around = surroundings(run.params as LeaseParams);
    return remembering(around.memory, {
      see: (step, facts): Breach | null => {
        around.see(step, facts);
        const seen = stepped(step);
        // Two leases can start to overlap only in a step that changes a node's lease.
        if (seen === null || seen.after.held === seen.before.held) return null;
        const mine = ownTimer(step.world, seen.node);
        if (mine === null) return null;
        for (const other of run.candidates) {
          const theirs = other === seen.node ? null : ownTimer(step.world, other);
          if (theirs === null) continue;
          const leftUs = Math.min(mine.dueUs, theirs.dueUs) - step.event.us;
          const why = `${seen.node} and ${other} both hold the lease for another ${ms(leftUs)} ms`;
          return breach(step, why, [seen.node, other]);
        }
        return null;
      },
      assumed: (ledger) => assumedOf(around, ledger),
    });
  },
});

/** Returns the nodes that believe they hold the lease after these facts. */
function believersAfter(now: readonly NodeId[], facts: readonly Fact[]): readonly NodeId[] {
  let found = now;
  for (const fact of facts) {
    if (fact.fact !== 'belief' && fact.fact !== 'crashed') continue;
    const believes = fact.fact === 'belief' && fact.leader === fact.node;
    if (believes === found.includes(fact.node)) continue;
    found = believes ? [...found, fact.node] : found.filter((id) => id !== fact.node);
  }
  return found;
}

export const oneBeliever: Property = ofLease({
  id: 'PL2',
  kind: 'IF',
  claim: 'Two nodes never believe at the same time that they hold the lease.',
  assumes: `${ASSUMES} No node pauses, and no messages or timers are held.`,
  source: 'PaxosLease, section 4; M. Kleppmann, How to do distributed locking: pauses',
  start: (run) => {
    const around = surroundings(run.params as LeaseParams);
    const believers = cell<readonly NodeId[]>([]);
    const holds = cell(false);
    return remembering([...around.memory, believers, holds], {
      see: (step, facts): Breach | null => {
        around.see(step, facts);
        if (step.world.holding.length > 0) holds.now = true;
        if (facts.length === 0) return null;
        believers.now = believersAfter(believers.now, facts);
        if (believers.now.length < 2) return null;
        const names = believers.now.join(' and ');
        return breach(step, `${names} both believe that they hold the lease`, believers.now);
      },
      assumed: (ledger) => {
        const unsafe = around.unsafe(ledger);
        const why =
          unsafe ||
          (ledger.pauseUsMax > 0 ? 'a node paused' : '') ||
          (holds.now ? 'messages or timers were held manually' : '');
        return { held: why === '', why };
      },
    });
  },
});
