/**
 * Raft's read property (R14): a read either reflects everything committed before it was requested,
 * or gets no reply.
 */
import type { NodeId } from '../../../engine/protocol';
import type { RaftParams } from '../protocol/types';
import { breach, cell, history, remembering } from '../../../properties/history';
import type { Assumed, Ledger, Property } from '../../../properties/types';
import { forgotten } from './durability';
import { stepped } from './view';

/** A lease is safe as long as no clock runs more than 10% faster than another. */
const FASTEST_BY = { of: 11, to: 10 } as const;
/**
 * Message delays must stay below the minimum election timeout divided by this factor, or a delayed
 * vote request could predate the lease.
 */
const MARGIN = 10;

/** Returns the reason why reads may be stale in this run, or an empty string if they may not. */
function mayBeStale(params: RaftParams, ledger: Ledger): string {
  const { reads, leaderLease, electionTimeoutUsMin } = params;
  if (reads === 'local' || reads === 'leader')
    return 'reads are served from local state without confirming leadership';
  if (forgotten(ledger) !== '') return forgotten(ledger);
  if (reads !== 'lease' || !leaderLease) return '';
  if (ledger.fastestPpm * FASTEST_BY.to > ledger.slowestPpm * FASTEST_BY.of) {
    return 'clock rates differed by more than 10%';
  }
  if (ledger.restarts > 0) return 'a server restarted and forgot that it had heard from a leader';
  if (ledger.timersForced + ledger.byHand > 0) return 'a timer or message was controlled manually';
  if (ledger.pauseUsMax > 0) return 'a server was paused';
  if (ledger.delayUsMax * MARGIN > electionTimeoutUsMin) {
    return 'a message took longer than a tenth of the minimum election timeout';
  }
  return '';
}

export const currentReads: Property = {
  id: 'R14',
  kind: 'IF',
  claim: 'A read never returns a stale value.',
  assumes:
    'The leader confirms its leadership with a majority before serving a read. Alternatively, it holds a lease, clocks run at nearly the same rate, and no node pauses or restarts.',
  source: 'Raft §8; Raft thesis §6.4',
  start: (run) => {
    /** The highest index that any server knows to be committed. */
    const committed = cell(0);
    /** The highest committed index when each read was requested, keyed by server and read ID. */
    const asked = history<string, number>();
    const versions = cell<readonly RaftParams[]>([run.params as RaftParams]);
    const keyOf = (node: NodeId, read: number): string => `${node} ${read}`;
    return remembering([committed, asked, versions], {
      see: (step) => {
        const seen = stepped(step);
        if (seen === null) return null;
        const { node, before, after } = seen;
        if (versions.now.at(-1) !== step.params) {
          versions.now = [...versions.now, step.params as RaftParams];
        }
        for (let read = before.readsTaken + 1; read <= after.readsTaken; read++) {
          asked.set(keyOf(node, read), committed.now);
        }
        if (after.commitIndex > committed.now) committed.now = after.commitIndex;
        if (after.answered === before.answered) return null;
        for (const { id, key, index } of after.answered) {
          const least = asked.get(keyOf(node, id)) ?? 0;
          asked.delete(keyOf(node, id));
          if (index >= least) continue;
          const why = `${node} served a stale read of ${key}: it had applied only ${index} of ${least} committed entries`;
          return breach(step, why, [node]);
        }
        return null;
      },
      assumed: (ledger): Assumed => {
        const why = versions.now.map((one) => mayBeStale(one, ledger)).find((one) => one !== '');
        return { held: why === undefined, why: why ?? '' };
      },
    });
  },
};
