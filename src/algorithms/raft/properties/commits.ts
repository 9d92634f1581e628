/** Raft properties about committed entries: R4, R5, R7, R8 and R9. */
import type { NodeId, Step } from '../../../engine/protocol';
import type { Entry, Log, RaftState } from '../protocol/types';
import { breach, history, journal, remembering, stateless } from '../../../properties/history';
import { isAfterCommit } from '../../../properties/succession';
import type { Commit, Leadership } from '../../../properties/succession';
import type { Breach, Property } from '../../../properties/types';
import { DURABLE, forgotten } from './durability';
import { isEventful } from './subscription';
import {
  entryAt,
  hasEntry,
  isDropped,
  isMajority,
  newLeader,
  onDisk,
  sameEntry,
  shareOf,
  stepped,
} from './view';
import type { Stepped } from './view';

/** Returns the leader's transition if it advances its commit index in this step, otherwise null. */
function committing(step: Step): Stepped | null {
  const seen = stepped(step);
  if (seen === null || seen.after.role !== 'leader') return null;
  return seen.after.commitIndex > seen.before.commitIndex ? seen : null;
}

function isLeading({ world }: Step, node: NodeId): boolean {
  const { up, state } = world.node(node);
  return up && (state as RaftState).role === 'leader';
}

/**
 * The last entry committed by the leader of a term. Log Matching (R3) covers the entries before it.
 */
interface Committed extends Commit {
  readonly index: number;
  readonly entry: Entry;
}

interface Led extends Leadership {
  /** The leader's log at the time of its election. A leader never loses an entry (R2). */
  readonly log: Log;
}

/**
 * Leaders are compared with the term of the commit, not the term of the entry: a partitioned leader
 * from a term between the two may lack the entry.
 */
export const leaderCompleteness: Property = {
  id: 'R4',
  kind: 'MUST',
  claim: 'Leader Completeness: a committed entry is present in the log of every later leader.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Raft, Figure 3: Leader Completeness',
  subscribesTo: isEventful,
  start: () => {
    const commits = journal<Committed>();
    const leaders = journal<Led>();
    const campaigns = history<NodeId, number>();
    /** The latest leadership of each node. */
    const latest = history<NodeId, Led>();
    /**
     * The highest term that had a leader, and the position in `commits` of the commit with the
     * highest index.
     */
    const greatest = history<'term' | 'commit', number>();

    const lacks = (step: Step, led: Led, committed: Committed): Breach | null => {
      if (hasEntry(led.log, committed.index, committed.entry)) return null;
      const what = `entry ${committed.index} from term ${committed.entry.term}`;
      const why = `${led.node} became the leader of term ${led.term} without ${what}, which was committed in term ${committed.by.term}`;
      return breach(step, why, [led.node]);
    };

    const elected = (step: Step, { node, after }: Stepped): Breach | null => {
      const { currentTerm: term, log } = after.stable;
      const electedEvent = step.event.number;
      const campaignEvent = campaigns.get(node) ?? electedEvent;
      const led: Led = { node, term, campaignEvent, electedEvent, log };
      latest.set(node, led);
      leaders.push(led);
      if (led.term > (greatest.get('term') ?? 0)) greatest.set('term', led.term);
      const top = commits.items[greatest.get('commit') ?? 0];
      if (top === undefined) return null;
      if (isAfterCommit(led, top, true)) return lacks(step, led, top);
      for (const committed of commits.items) {
        const wrong = isAfterCommit(led, committed, true) ? lacks(step, led, committed) : null;
        if (wrong !== null) return wrong;
      }
      return null;
    };

    const commit = (step: Step, { node, after }: Stepped): Breach | null => {
      const index = after.commitIndex;
      const entry = entryAt(after.stable.log, index);
      const by = latest.get(node);
      if (entry === undefined || by === undefined) return null; // R7 reports a missing entry.
      const committed: Committed = { index, entry, by, event: step.event.number };
      const top = commits.items[greatest.get('commit') ?? 0];
      commits.push(committed);
      if (top === undefined || index > top.index) greatest.set('commit', commits.items.length - 1);
      if (by.term >= (greatest.get('term') ?? 0)) return null;
      for (const led of leaders.items) {
        const isStillLeading = latest.get(led.node) === led && isLeading(step, led.node);
        const wrong = isAfterCommit(led, committed, isStillLeading)
          ? lacks(step, led, committed)
          : null;
        if (wrong !== null) return wrong;
      }
      return null;
    };

    return remembering([commits, leaders, campaigns, latest, greatest], {
      see: (step) => {
        const seen = stepped(step);
        if (seen === null) return null;
        const isNewTerm = seen.after.stable.currentTerm !== seen.before.stable.currentTerm;
        if (isNewTerm) campaigns.set(seen.node, step.event.number);
        const leader = newLeader(step);
        const wrong = leader === null ? null : elected(step, leader);
        const moved = wrong === null ? committing(step) : null;
        return moved === null ? wrong : commit(step, moved);
      },
    });
  },
};

/**
 * Returns a key whose value in the state machine does not match the entries applied in this step,
 * or null if all match.
 */
function misapplied({ before, after }: Stepped): string | null {
  if (after.lastApplied <= before.lastApplied) return null;
  // The server installed a snapshot, whose contents R19 checks.
  if (isDropped(after.stable.log, before.lastApplied + 1)) return null;
  const expected = new Map<string, string>();
  for (let index = before.lastApplied + 1; index <= after.lastApplied; index++) {
    const command = entryAt(after.stable.log, index)?.command ?? null;
    const op = command === null ? {} : (JSON.parse(command) as { put?: [string, string] });
    if (op.put !== undefined) expected.set(op.put[0], op.put[1]);
  }
  for (const [key, value] of expected) if (after.machine[key] !== value) return key;
  const kept = Object.keys(before.machine).filter((key) => !expected.has(key));
  return kept.find((key) => after.machine[key] !== before.machine[key]) ?? null;
}

export const stateMachineSafety: Property = {
  id: 'R5',
  kind: 'MUST',
  claim: 'State Machine Safety: all servers apply the same commands in the same order.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Raft, Figure 3: State Machine Safety',
  subscribesTo: isEventful,
  start: () => {
    const applied = history<number, { readonly entry: Entry; readonly node: NodeId }>();
    return remembering([applied], {
      see: (step) => {
        const seen = stepped(step);
        if (seen === null) return null;
        const { node, before, after } = seen;
        const key = misapplied(seen);
        if (key !== null) {
          const why = `${node}'s value for ${key} does not match its log`;
          return breach(step, why, [node]);
        }
        for (let index = before.lastApplied + 1; index <= after.lastApplied; index++) {
          const entry = entryAt(after.stable.log, index);
          if (entry === undefined) {
            if (isDropped(after.stable.log, index)) continue;
            return null; // R7 reports a missing entry.
          }
          const first = applied.get(index);
          if (first === undefined) applied.set(index, { entry, node });
          else if (!sameEntry(first.entry, entry)) {
            const why = `${node} and ${first.node} applied different commands at index ${index}`;
            return breach(step, why, [first.node, node]);
          }
        }
        return null;
      },
    });
  },
};

export const orderedIndices: Property = {
  id: 'R7',
  kind: 'MUST',
  claim: 'A server applies only committed entries.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Raft, Figure 2: volatile state',
  subscribesTo: isEventful,
  start: () =>
    stateless((step) => {
      const seen = stepped(step);
      if (seen === null) return null;
      const { node, before, after } = seen;
      const { commitIndex, lastApplied, stable } = after;
      if (commitIndex < before.commitIndex) {
        const why = `${node} decreased its commitIndex from ${before.commitIndex} to ${commitIndex}`;
        return breach(step, why, [node]);
      }
      if (lastApplied <= commitIndex && commitIndex <= stable.log.length) return null;
      const why = `${node} has inconsistent indexes: lastApplied ${lastApplied}, commitIndex ${commitIndex}, log length ${stable.log.length}`;
      return breach(step, why, [node]);
    }),
};

export const commitsOwnTerm: Property = {
  id: 'R8',
  kind: 'MUST',
  claim: 'A leader never commits an entry from an earlier term by counting replicas.',
  assumes: '',
  source: 'Raft §5.4.2, Figure 8',
  subscribesTo: isEventful,
  start: () =>
    stateless((step) => {
      const seen = committing(step);
      if (seen === null) return null;
      const { commitIndex, stable } = seen.after;
      const term = entryAt(stable.log, commitIndex)?.term;
      if (term === undefined || term === stable.currentTerm) return null;
      const why = `${seen.node}, the leader of term ${stable.currentTerm}, committed entry ${commitIndex} from term ${term} by counting replicas`;
      return breach(step, why, [seen.node]);
    }),
};

export const durableCommits: Property = {
  id: 'R9',
  kind: 'MUST',
  claim: 'A leader commits an entry only when a majority has it on disk.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Raft §5.3; thesis §10.2.1',
  subscribesTo: isEventful,
  start: (run) =>
    stateless((step) => {
      const seen = committing(step);
      if (seen === null) return null;
      const index = seen.after.commitIndex;
      const entry = entryAt(seen.after.stable.log, index);
      const holders = run.candidates.filter((node) =>
        hasEntry(onDisk(step, node).log, index, entry),
      );
      if (!holders.includes(seen.node)) {
        const why = `${seen.node} committed entry ${index} before writing it to its own disk`;
        return breach(step, why, [seen.node]);
      }
      const share = shareOf(seen.after.members, holders);
      // The commit may have let the leader append the next configuration in the same step, so
      // accept either configuration.
      if (isMajority(share) || isMajority(shareOf(seen.before.members, holders))) return null;
      const why = `${seen.node} committed entry ${index}, which is on only ${share.have} of ${share.voters} disks`;
      return breach(step, why, [seen.node]);
    }),
};
