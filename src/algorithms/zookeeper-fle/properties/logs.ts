/** Properties F8 to F11: committed transactions are durable, and all logs agree. */
import type { Entry, FleState, Log, Zxid } from '../protocol/types';
import type { NodeId, Step } from '../../../engine/protocol';
import { at } from '../../../lib/list';
import { breach, history, journal, remembering, stateless } from '../../../properties/history';
import { isAfterCommit } from '../../../properties/succession';
import type { Commit, Leadership } from '../../../properties/succession';
import type { Breach, Property } from '../../../properties/types';
import {
  DURABLE,
  activated,
  deciding,
  forgotten,
  leads,
  lengthTo,
  named,
  onDisk,
  stepped,
} from './view';
import type { Stepped } from './view';
import { majorityOf } from '../../../properties/steps';

/** A committed transaction, with the leadership period in which it was committed. */
interface Committed extends Commit {
  readonly zxid: Zxid;
}

interface Led extends Leadership {
  /** The leader's log when it started serving. A leader never removes entries from its log. */
  readonly log: Log;
}

function lacks(step: Step, led: Led, committed: Committed, isStillLeading: boolean): Breach | null {
  const { zxid, by } = committed;
  if (!isAfterCommit(led, committed, isStillLeading) || lengthTo(led.log, zxid) >= 0) return null;
  const why = `${led.node} became the leader in epoch ${led.term} without transaction ${named(zxid)}, which was committed in epoch ${by.term}`;
  return breach(step, why, [led.node]);
}

export const leaderCompleteness: Property = {
  id: 'F8',
  kind: 'MUST',
  claim: 'Leader Completeness: every committed transaction is in the log of every later leader.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'ZooKeeper Internals, Guarantees, Properties, and Definitions',
  start: () => {
    const commits = journal<Committed>();
    const leaders = journal<Led>();
    const campaigns = history<NodeId, number>();
    /** The most recent leadership period of each node. */
    const latest = history<NodeId, Led>();
    const activation = (step: Step, { node, after }: Stepped): Breach | null => {
      const electedEvent = step.event.number;
      const campaignEvent = campaigns.get(node) ?? electedEvent;
      const led: Led = {
        node,
        term: after.epoch,
        campaignEvent,
        electedEvent,
        log: after.stable.log,
      };
      latest.set(node, led);
      leaders.push(led);
      for (let i = commits.items.length - 1; i >= 0; i--) {
        const wrong = lacks(step, led, commits.items[i] as Committed, true);
        if (wrong !== null) return wrong;
      }
      return null;
    };
    const commit = (step: Step, { node, after }: Stepped): Breach | null => {
      const by = latest.get(node);
      if (by === undefined) return null;
      const committed: Committed = { zxid: after.committed, by, event: step.event.number };
      commits.push(committed);
      for (const led of leaders.items) {
        const { up, state } = step.world.node(led.node);
        const isStillLeading = latest.get(led.node) === led && up && leads(state as FleState);
        const wrong = lacks(step, led, committed, isStillLeading);
        if (wrong !== null) return wrong;
      }
      return null;
    };
    return remembering([commits, leaders, campaigns, latest], {
      see: (step) => {
        const decided = deciding(step);
        if (decided !== null) campaigns.set(decided.node, step.event.number);
        const leader = activated(step);
        const wrong = leader === null ? null : activation(step, leader);
        const seen = stepped(step);
        if (wrong !== null || seen === null || !leads(seen.after)) return wrong;
        return seen.after.committed > seen.before.committed ? commit(step, seen) : null;
      },
    });
  },
};

/** A transaction's request and preceding zxid, which must be the same in every log. */
interface Place {
  readonly command: string | null;
  readonly after: Zxid;
  readonly node: NodeId;
}

export const oneOrder: Property = {
  id: 'F9',
  kind: 'MUST',
  claim: 'Total order: all logs contain the same transactions in the same order.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'ZooKeeper Internals, Guarantees, Properties, and Definitions: total order',
  start: () => {
    const places = history<Zxid, Place>();
    const look = (step: Step, node: NodeId, log: Log, from: number): Breach | null => {
      for (let i = from; i < log.length; i++) {
        const { zxid, command } = at(log, i) as Entry;
        const after = at(log, i - 1)?.zxid ?? 0;
        const first = places.get(zxid);
        if (first === undefined) places.set(zxid, { command, after, node });
        else if (first.command !== command || first.after !== after) {
          const why = `transaction ${named(zxid)} differs between the logs of ${node} and ${first.node}`;
          return breach(step, why, [first.node, node]);
        }
      }
      return null;
    };
    return remembering([places], {
      see: (step) => {
        const seen = stepped(step);
        if (seen === null) return null;
        const { node, before, after } = seen;
        const old = before.stable.log;
        const { log } = after.stable;
        if (old === log) return null;
        // Unchanged entries were checked when they were appended, so start at the first entry that
        // differs.
        let from = Math.min(old.length, log.length);
        while (from > 0 && at(old, from - 1)?.zxid !== at(log, from - 1)?.zxid) from--;
        return look(step, node, log, step.event.kind === 'restart' ? 0 : from);
      },
    });
  },
};

export const sameCommits: Property = {
  id: 'F10',
  kind: 'MUST',
  claim: 'A committed transaction is never rolled back.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'ZooKeeper Internals, Guarantees, Properties, and Definitions: reliable delivery',
  start: () => {
    const committed = history<number, { readonly zxid: Zxid; readonly node: NodeId }>();
    return remembering([committed], {
      see: (step) => {
        const seen = stepped(step);
        if (seen === null) return null;
        const { node, before, after } = seen;
        const { log } = after.stable;
        if (before.committed === after.committed && before.stable.log === log) return null;
        const length = lengthTo(log, after.committed);
        const isBack = step.event.kind !== 'restart' && after.committed < before.committed;
        if (length < 0 || isBack) {
          const why = `${node} committed transaction ${named(Math.max(before.committed, after.committed))}, but it is missing from the log`;
          return breach(step, why, [node]);
        }
        const known = Math.max(0, lengthTo(log, before.committed));
        for (let index = known + 1; index <= length; index++) {
          const { zxid } = at(log, index - 1) as Entry;
          const first = committed.get(index);
          if (first === undefined) committed.set(index, { zxid, node });
          else if (first.zxid !== zxid) {
            const why = `${node} committed transaction ${named(zxid)} at index ${index}, where ${first.node} committed ${named(first.zxid)}`;
            return breach(step, why, [first.node, node]);
          }
        }
        return null;
      },
    });
  },
};

export const storedByQuorum: Property = {
  id: 'F11',
  kind: 'MUST',
  claim: 'A leader commits a transaction only after a quorum has written it to disk.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'ZooKeeper Internals, Active Messaging: a leader commits once a quorum has acknowledged',
  start: ({ candidates }) =>
    stateless((step) => {
      const seen = stepped(step);
      // Entries from the scenario's initial state are assumed to be validly committed.
      if (seen === null || step.event.kind === 'start' || !leads(seen.after)) return null;
      const { node, before, after } = seen;
      if (after.committed <= before.committed) return null;
      const have = candidates.filter(
        (id) => lengthTo(onDisk(step.world, id).log, after.committed) >= 0,
      ).length;
      if (have >= majorityOf(candidates)) return null;
      const why = `${node} committed transaction ${named(after.committed)}, which is on disk on only ${have} of ${candidates.length} servers`;
      return breach(step, why, [node]);
    }),
};
