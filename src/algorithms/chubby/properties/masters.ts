/**
 * Chubby's master properties: one master per epoch (M1), one valid lease at a time (C1), and timely
 * election (C6).
 */
import type { ChubbyParams, ReplicaState } from '../protocol/types';
import type { NodeId, Step, WorldView } from '../../../engine/protocol';
import { breach, cell, history, remembering } from '../../../properties/history';
import type { Ledger, Property } from '../../../properties/types';
import { DURABLE, clocksFail, forgotten, isInOffice, isValid, nowOf, replicaOf } from './view';

export const oneMasterAnEpoch: Property = {
  id: 'M1',
  kind: 'MUST',
  claim: 'Each epoch has at most one master.',
  assumes: DURABLE,
  unless: forgotten,
  source: 'Burrows 2006, section 2.9: a new master picks a new epoch number',
  start: () => {
    const masterOf = history<number, string>();
    return remembering([masterOf], {
      see: (step) => {
        const seen = replicaOf(step);
        if (seen === null || !isInOffice(seen.after)) return null;
        const { epoch } = seen.after.stable.database;
        const name = `${seen.node} (ballot ${seen.after.ballot})`;
        const first = masterOf.get(epoch);
        if (first === undefined) masterOf.set(epoch, name);
        if (first === undefined || first === name) return null;
        return breach(
          step,
          `${name} is the master in epoch ${epoch}, which already belonged to ${first}`,
          [seen.node],
        );
      },
    });
  },
};

export const oneValidLease: Property = {
  id: 'C1',
  kind: 'IF',
  claim: 'There are never two masters at the same time.',
  assumes: 'Clocks run at nearly the same rate, and no disk is wiped.',
  source:
    'Burrows 2006, section 2.1: replicas promise not to elect a different master during the lease',
  start: (run) => {
    /** Replicas that believe they are the master. */
    const masters = cell<readonly NodeId[]>([]);
    const note = (step: Step): void => {
      const seen = replicaOf(step);
      if (seen === null) return;
      const is = seen.after.role === 'master';
      if (is === masters.now.includes(seen.node)) return;
      const others = masters.now.filter((id) => id !== seen.node);
      masters.now = is ? [...others, seen.node] : others;
    };
    return remembering([masters], {
      see: (step) => {
        note(step);
        if (masters.now.length < 2) return null;
        const { world } = step;
        const valid = masters.now.filter((id) => {
          const { up, state } = world.node(id);
          return up && isValid(state as ReplicaState, nowOf(step, id));
        });
        if (valid.length < 2) return null;
        return breach(step, `${valid.join(' and ')} both hold a valid master lease`, valid);
      },
      assumed: (ledger) => {
        const why = clocksFail(ledger, run.params as ChubbyParams) || forgotten(ledger);
        return { held: why === '', why };
      },
    });
  },
};

const SERVES: readonly string[] = ['KEEPALIVE_REPLY', 'OPENED', 'LOCK', 'CONTENTS_SET'];

export const stopsInTime: Property = {
  id: 'C8',
  kind: 'MUST',
  claim: 'A master does not serve clients after its lease has expired.',
  assumes: '',
  source: 'Burrows 2006, section 2.1: the master lease',
  start: () =>
    remembering([], {
      see: (step) => {
        const seen = replicaOf(step);
        if (seen === null || isValid(seen.after, nowOf(step, seen.node))) return null;
        for (const effect of step.effects) {
          if (effect.do !== 'send' || !SERVES.includes(effect.message.type)) continue;
          const why = `${seen.node} sends ${effect.message.type} without a valid lease`;
          return breach(step, why, [seen.node]);
        }
        return null;
      },
    }),
};

// Liveness

/** Election deadline, in lease-plus-backoff periods. It allows for occasional split votes. */
const LEASES_TO_ELECT = 20;

/** Returns the largest group of connected replicas that are up and not paused. */
function core(world: WorldView): readonly NodeId[] {
  let largest: readonly NodeId[] = [];
  for (const group of world.groups) {
    const live = group.filter((id) => {
      const { candidate, up, paused } = world.node(id);
      return candidate && up && !paused;
    });
    if (live.length > largest.length) largest = live;
  }
  return largest;
}

/** Explains why no master can be elected; returns '' if one can. */
function unfit(world: WorldView, voters: readonly NodeId[]): string {
  const live = core(world);
  if (live.length * 2 <= voters.length)
    return 'no majority of nodes is running and able to communicate';
  const isWhole = live.every((a) => live.every((b) => a === b || world.linked(a, b)));
  return isWhole ? '' : 'the nodes in the majority are not fully connected';
}

/**
 * Explains why messages, disks or clocks were too slow for an election; returns '' if they were
 * not.
 */
function tooSlow(params: ChubbyParams, ledger: Ledger): string {
  const { leaseUs, marginPpm, renewEveryUs, backoffUs } = params;
  const trustUs = leaseUs - (leaseUs / 1_000_000) * marginPpm;
  const tripUs = 2 * ledger.delayUsMax + 2 * ledger.writeUsMax;
  if (renewEveryUs + 3 * tripUs > trustUs) return 'renewals take too long for the lease';
  if (backoffUs[1] - backoffUs[0] < 5 * (ledger.delayUsMax + ledger.writeUsMax)) {
    return 'the backoff range is too narrow to prevent repeated split votes';
  }
  return clocksFail(ledger, params);
}

/** True if the step dropped a message although its link and its receiver were up. */
function losesMessage({ event, node, from, world }: Step): boolean {
  if (event.kind !== 'drop' || node === null || from === null) return false;
  return world.node(node).up && world.linked(from, node);
}

export const masterInTime: Property = {
  id: 'C6',
  kind: 'IF',
  liveness: true,
  claim: 'A master is elected soon after the last fault.',
  assumes:
    'A majority is running and fully connected, no messages are lost or held, and message delays are short.',
  source: 'Burrows 2006, sections 2.1 and 4.1: elections take a few seconds',
  start: (run) => {
    const lost = cell<number>(0);
    return remembering([lost], {
      see: (step) => {
        if (losesMessage(step)) lost.now = step.event.us;
        return null;
      },
      judge: (world, ledger) => {
        const { leaseUs, backoffUs } = run.params as ChubbyParams;
        const waitedUs = world.us - Math.max(ledger.lastFaultUs ?? 0, lost.now);
        if (world.seats.length > 0 || unfit(world, run.candidates) !== '') return null;
        if (waitedUs <= LEASES_TO_ELECT * (leaseUs + backoffUs[1])) return null;
        const why = `there has been no master for ${waitedUs / 1000} ms, even though a majority is running and connected`;
        return { event: world.events - 1, us: world.us, why, nodes: [] };
      },
      assumed: (ledger, world) => {
        const held = world.holding.length > 0 ? 'messages or timers are being held manually' : '';
        const hand = ledger.byHand > 0 ? 'messages or timers were scheduled manually' : '';
        const why =
          unfit(world, run.candidates) ||
          held ||
          hand ||
          tooSlow(run.params as ChubbyParams, ledger);
        return { held: why === '', why };
      },
      remark: (world) => unfit(world, run.candidates),
    });
  },
};
