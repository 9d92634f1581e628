/** Checks the captions of both variants by their keys and values. */
import type { WorldView } from '../../../../engine/protocol';
import type { PhraseChecks } from '../../../../narration/testing/captionClaimHelpers';
import { createStepPhraseChecks } from '../../../shared/testing/createStepClaims';
import type { MajorityState } from '../../protocol/types';

const read = (world: WorldView, id: unknown) => world.node(String(id)).state as MajorityState;
const getRank = (world: WorldView, id: unknown): number => world.node(String(id)).priority;
const isBetween = (world: WorldView, low: unknown, id: unknown, high: unknown): boolean =>
  getRank(world, low) < getRank(world, id) && getRank(world, id) < getRank(world, high);
const awaits = ({ watches, reply }: MajorityState, target: unknown): boolean =>
  watches === target && reply !== 'none';

const stepChecks = createStepPhraseChecks<MajorityState>({
  'ST2 ST3.checks ST3.follower TO3': ({ after }, { next }) => after.watches === next,
  'ST2 ST3.checks': ({ getRecipients }, { next }) => getRecipients('PING').includes(String(next)),
  'ST3.follower LD5': ({ after }, { leader }) => after.leader === leader,
  'ST3.leader LD1.highest LD1.leaderSilent LD1.noneLeft LD1.stays CM2.1 CM2.other': ({
    after,
    node,
  }) => after.leader === node,
  'TO2 LD1.highest LD1.noneLeft NL2.highest NL2.noneLeft': ({ after }) => after.watches === null,
  CK1: ({ getRecipients }, { target }) => getRecipients('PING').includes(String(target)),
  'CK2.1': ({ getRecipients }, { other }) => getRecipients('PING').includes(String(other)),
  'CK2.other': ({ getRecipients, after }, { skips }) =>
    new Set(getRecipients('PING').filter((id) => id !== after.watches)).size === skips,
  CK3: ({ getRecipients, from }) => getRecipients('ALIVE').includes(String(from)),
  CK4: ({ before }, { target }) => awaits(before, target),
  AL1: ({ before, from }) => before.watches === from,
  AL2: ({ before, after, from }) => before.watches !== from && after.watches === from,
  'TO2 TO3 LD1.leaderSilent LD1.noneLeft LD1.stays NL2.leaderSilent NL2.noneLeft': (
    { before, after },
    { target },
  ) => before.watches === target && after.watches !== target,
  'LD1.leaderSilent NL2.leaderSilent': ({ before }, { target }) => before.leader === target,
  TO3: ({ before }, { target }) => before.leader !== target,
  'LD2.leader NL3': ({ before, after, step, from, ownId }) =>
    before.role !== 'follower' && after.role === 'follower' && getRank(step.world, from) > ownId,
  'LD2.follower': ({ after, from }) => after.leader === from,
  LD3: ({ after, from }) => after.leader !== from,
  LD4: ({ before, getRecipients }) =>
    before.role === 'leader' && getRecipients('LEADER').length > 0,
  'LD3 LD4 AK1': ({ step, from, ownId }) => getRank(step.world, from) < ownId,
  'NL1 AK3': ({ after }, { other }) => after.stable.supports === other,
  'NL2.highest NL2.leaderSilent NL2.noneLeft NL2.promiseOver NL2.retry NL2.unconfirmed NL2.laterEpoch':
    ({ before, after: { stable }, node }, { epoch }) =>
      stable.supports === node && stable.epoch === epoch && epoch > before.stable.epoch,
  'NL2.unconfirmed NL2.laterEpoch NK2 LS3': ({ before, after }) =>
    before.role === 'leader' && after.role !== 'leader',
  'NL2.laterEpoch NK2': ({ before, message }) => Number(message['latest']) > before.stable.epoch,
  'AK1 AK2 AK3 CM3': ({ getRecipients, from }) => getRecipients('NACK').includes(String(from)),
  'AK2 CM3': ({ before }, { latest }) => before.stable.epoch === latest,
  AK4: ({ before, after }) => before.stable.epoch < after.stable.epoch,
  'AK4 CM4.COMMIT CM4.CONFIRM': ({ after: { stable }, from }, { epoch }) =>
    stable.supports === from && stable.epoch === epoch,
  CM1: ({ after, from }) => String(from) in after.grantedUs && after.role === 'candidate',
  'CM2.other': ({ after, getRecipients }, { acks, total }) =>
    Object.keys(after.grantedUs).length + 1 === acks &&
    2 * acks > Number(total) &&
    getRecipients('COMMIT').length > 0,
  CM5: ({ before, after }) => before.grantedUs === after.grantedUs,
  'AK2 CM1 CM3 CM5 NK1 LS2': ({ message }, { epoch }) => message['epoch'] === epoch,
  'LS1 CM2.1 CM2.other': ({ after }, { epoch }) =>
    after.role === 'leader' && after.stable.epoch === epoch,
});

export const phraseChecks: PhraseChecks = {
  ...stepChecks,
  'awaits.check': ({ who, target }, world) =>
    read(world, who).watches === target && !world.node(String(target)).up,
  'awaits.leader': ({ who, target }, world) =>
    awaits(read(world, who), target) && read(world, who).leader === target,
  'awaits.successor': ({ who, target }, world) =>
    awaits(read(world, who), target) && read(world, who).leader !== target,
  'awaits.next': ({ who, target }, world) =>
    awaits(read(world, who), target) &&
    world.candidates.some((id) => isBetween(world, who, id, target)),
  'under.checksAbove': ({ leader }, world) =>
    read(world, leader).role === 'leader' && read(world, leader).watches === null,
  'under.skipped': ({ leader, who, other, target }, world) =>
    read(world, leader).role === 'leader' &&
    read(world, who).watches === target &&
    isBetween(world, who, other, target),
};
