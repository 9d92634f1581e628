/** The properties of NEW_LEADER, ACK and COMMIT, checked against the messages that the nodes really send. */
import type { Micros, NodeId, Step } from '../../../engine/protocol';
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import { describeWipe } from '../../../properties/describeFaults';
import { createRewindableMap } from '../../../properties/rewindableState';
import type { Property } from '../../../properties/types';
import type { MajorityParams, MajorityState } from '../protocol/types';
import { isMajorityRun } from './variants';

const unless: NonNullable<Property['unless']> = (faults, { candidates }) =>
  describeWipe(faults, candidates);

const common = {
  assumes: 'No disk loses its data.',
  unless,
  source: 'UIUC CS 425, Leader Election, two-phase commit',
  appliesTo: isMajorityRun,
};

function findSentEpoch({ effects }: Step, type: string): number | null {
  for (const effect of effects)
    if (effect.do === 'send' && effect.message.type === type)
      return Number(effect.message['epoch']);
  return null;
}

export const oneCommitPerEpoch = defineProperty({
  ...common,
  id: 'oneCommitPerEpoch',
  claim: 'Each epoch has at most one COMMIT.',
  memory: () => ({ committers: createRewindableMap<number, NodeId>() }),
  holds(step, { committers }) {
    const { node } = step;
    const epoch = findSentEpoch(step, 'COMMIT');
    if (node === null || epoch === null) return true;
    const first = committers.get(epoch);
    committers.set(epoch, node);
    if (first === undefined) return true;
    if (first === node) return `${formatNode(node)} committed epoch ${epoch} twice`;
    return {
      why: `${formatNode(first)} and ${formatNode(node)} both committed epoch ${epoch}`,
      nodes: [first, node],
    };
  },
});

export const oneAckPerEpoch = defineProperty({
  ...common,
  id: 'oneAckPerEpoch',
  claim: 'A node sends at most one ACK per epoch, in rising order, and each is on its disk first.',
  isInternal: true,
  memory: () => ({ latest: createRewindableMap<NodeId, number>() }),
  holds(step, { latest }) {
    const { node, world } = step;
    // A proposal includes the candidate's own ACK.
    const epoch = findSentEpoch(step, 'ACK') ?? findSentEpoch(step, 'NEW_LEADER');
    if (node === null || epoch === null) return true;
    const previous = latest.get(node) ?? 0;
    latest.set(node, epoch);
    if (epoch <= previous)
      return `${formatNode(node)} gave an ACK for epoch ${epoch} after one for epoch ${previous}`;
    const stored = world.node(node).durable as MajorityState['stable'];
    return (
      stored.epoch === epoch ||
      `${formatNode(node)} gave an ACK for epoch ${epoch} that was not on its disk`
    );
  },
});

export const keepsPromise = defineProperty({
  ...common,
  id: 'keepsPromise',
  claim: 'For one lease after it confirms a leader, a node sends no ACK to another candidate.',
  isInternal: true,
  source: 'Conclave’s lease rule',
  memory: () => ({
    confirmed: createRewindableMap<
      NodeId,
      { readonly leader: NodeId; readonly epoch: number; readonly localUs: Micros }
    >(),
  }),
  holds(step, { confirmed }) {
    const { node, from, world, before, after, message, params } = step;
    if (node === null || from === null || before === null || after === null) return true;
    const { localUs } = world.node(node).clock;
    const epoch = findSentEpoch(step, 'CONFIRMED');
    if (epoch !== null) confirmed.set(node, { leader: from, epoch, localUs });
    // The ACK itself may wait for the disk, so this looks at the step that grants it.
    const previous = (before as MajorityState).stable.epoch;
    const isGranted =
      message?.type === 'NEW_LEADER' && (after as MajorityState).stable.epoch > previous;
    const last = confirmed.get(node);
    if (!isGranted || last?.epoch !== previous || last.leader === from) return true;
    return (
      localUs - last.localUs >= (params as MajorityParams).leaseUs ||
      `${formatNode(node)} gave ${formatNode(from)} an ACK less than a lease after it confirmed ${formatNode(last.leader)}`
    );
  },
});

export const stepsDownUnconfirmed = defineProperty({
  id: 'stepsDownUnconfirmed',
  claim: 'A leader steps down when its lease timer expires.',
  isInternal: true,
  source: 'Conclave’s lease rule',
  appliesTo: isMajorityRun,
  holds: ({ event, node, world }) =>
    event.timer?.name !== 'lease' ||
    node === null ||
    world.candidates.length === 1 ||
    world.node(node).belief.leader !== node ||
    `${formatNode(node)} kept leading after its lease had ended`,
});
