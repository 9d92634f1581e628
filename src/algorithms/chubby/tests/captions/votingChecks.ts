/** Verifies the captions of the vote by their keys and values, against messages and the replicas' states. */
import type { WorldView } from '../../../../engine/protocol';
import type { PhraseChecks } from '../../../../narration/testing/captionClaimHelpers';
import { createStepPhraseChecks } from '../../../shared/testing/createStepClaims';
import type { CaptionValues, StepEvidence } from '../../../shared/testing/createStepClaims';
import type { Params, ReplicaState } from '../../protocol/types';

const read = (world: WorldView, id: unknown) => world.node(String(id)).state as ReplicaState;
const listNamed = (names: unknown): readonly string[] => String(names).match(/n\d+/g) ?? ['none'];
const getQuorum = ({ candidates }: WorldView): number => Math.floor(candidates.length / 2) + 1;
const countLive = (world: WorldView, test: (id: string) => boolean): number =>
  world.candidates.filter((id) => world.node(id).up && test(id)).length;
const countFollowers = (world: WorldView, node: unknown): number =>
  countLive(world, (id) => world.node(id).belief.leader === node);

const getPromiseLeftUs = (world: WorldView, id: unknown): number =>
  (read(world, id).promiseUntil ?? -Infinity) - world.node(String(id)).clock.localUs;
const isPromised = (world: WorldView, id: unknown, to: unknown): boolean =>
  read(world, id).promisedTo === to && getPromiseLeftUs(world, id) > 0;

/** After a disk write, the messages leave in a later step. */
const isBroadcast = (at: StepEvidence<ReplicaState>, type: string): boolean =>
  at.waitsForDisk || at.countRecipients(type) === at.size - 1;
const haveVoted = ({ node, nodes }: CaptionValues, world: WorldView): boolean =>
  listNamed(nodes).every((id) => read(world, id).stable.acceptedMaster === node);
const isQuorum = ({ needed, total, count }: CaptionValues, world: WorldView): boolean =>
  needed === getQuorum(world) && (total ?? count) === world.candidates.length;

/** True if the master's lease counts from a later time than its election. */
function isRenewed(world: WorldView, node: unknown): boolean {
  const { leaseUs, marginPpm } = world.params as Params;
  const { leaseEnd, sentUs, votes } = read(world, node);
  return (
    leaseEnd !== null && (votes.length === 0 || leaseEnd > sentUs + leaseUs * (1 - marginPpm / 1e6))
  );
}

const stepChecks = createStepPhraseChecks<ReplicaState>({
  EL1: (at) => isBroadcast(at, 'VOTE_REQ'),
  'EL1 RN3.false': ({ step }, values) => isQuorum(values, step.world),
  'EL1 VR1.self': ({ step, node }) => isPromised(step.world, node, node),
  'VR1.*': ({ getRecipients, from }) => getRecipients('VOTE', { granted: false }).join() === from,
  'VR1.promised': ({ step, node }, { promisedTo }) => isPromised(step.world, node, promisedTo),
  'VR1.waiting': ({ before }) => before.role === 'waiting',
  'VR1.stale': ({ before }, { ballot, promisedBallot }) =>
    promisedBallot === before.stable.promisedBallot && Number(ballot) <= promisedBallot,
  VR2: ({ waitsForDisk, getRecipients, from }) =>
    waitsForDisk || getRecipients('VOTE', { granted: true }).join() === from,
  'VR2 RN2.*': ({ step: { world }, node, from }, { leaseMs }) =>
    isPromised(world, node, from) &&
    Math.abs(getPromiseLeftUs(world, node) / 1000 - Number(leaseMs)) < 1,
  'VO1.true': ({ step: { world }, node, after }) =>
    countLive(
      world,
      (id) =>
        haveVoted({ node, nodes: id }, world) &&
        !after.votes.some((vote) => vote.granted && vote.node === id),
    ) > 0,
  'VO1*': ({ quorum, after }, { needed, votes }) =>
    needed === quorum && votes === after.votes.filter(({ granted }) => granted).length,
  VO3: ({ size, quorum, after }, { votes, total = size }) =>
    total === size && after.role === 'master' && votes === quorum,
  'VO3 RN1': (at) => isBroadcast(at, 'RENEW'),
  'RN2.true': ({ before, from }) => before.master !== from,
  'RN2.false': ({ before, from }) => before.master === from,
  'RN3.*': ({ before, after }) => after.leaseEnd! > before.leaseEnd!,
  'RN3.true': ({ message }) => message['round'] === 1,
  'PR1.*': ({ nowUs, before }) => nowUs >= before.promiseUntil!,
  'PR1.true': ({ after }) => after.waitUntil === null,
  LE1: ({ nowUs, before, after }) => after.role !== 'master' && nowUs >= before.leaseEnd!,
  TK1: (at, { epoch }) => epoch === at.before.newest.database.epoch + 1 && isBroadcast(at, 'WRITE'),
  TK3: ({ after, quorum }, { epoch }) =>
    epoch === after.stable.database.epoch && after.synced.length >= quorum,
  WR2: ({ after, message }) => after.stable.database.epoch === message['epoch'],
  'quiet.word.WRITE_ACK.own': ({ node, from }) => node === from,
  'quiet.word.WRITE_ACK*': ({ message }) => message['type'] === 'WRITE_ACK',
  'quiet.word.RENEW quiet.word.RENEW.first': ({ step: { world }, node, from, after }) =>
    (getPromiseLeftUs(world, node) > 0 && !isPromised(world, node, from)) ||
    (after.role === 'waiting' && after.stable.acceptedMaster !== from),
});

export const votingChecks: PhraseChecks = {
  ...stepChecks,
  'state.bound': ({ node }, world) =>
    countLive(world, (id) => !isPromised(world, id, node)) < getQuorum(world),
  'state.free': ({ nodes }, world) =>
    listNamed(nodes).every((id) => getPromiseLeftUs(world, id) <= 0),
  'state.asking': (values, world) =>
    read(world, values['node']).role === 'candidate' && isQuorum(values, world),
  'state.voted': haveVoted,
  'state.votedExcept': (values, world) =>
    haveVoted(values, world) && isPromised(world, values['other'], values['to']),
  'state.competing': ({ nodes }, world) =>
    listNamed(nodes).every((id) => world.node(id).role === 'candidate'),
  'state.announced': ({ node }, world) => countFollowers(world, node) >= getQuorum(world),
  'state.renewing': (values, world) =>
    read(world, values['node']).rounds.length > 0 && isQuorum(values, world),
  'state.renewed': ({ node }, world) => isRenewed(world, node),
  'state.unrenewed': ({ node, rounds }, world) =>
    read(world, node).rounds.length >= Number(rounds) &&
    read(world, node)
      .rounds.slice(-Number(rounds))
      .every(({ acks }) => acks.length < getQuorum(world)),
  'state.holdout': ({ node, other }, world) =>
    getPromiseLeftUs(world, other) > 0 && !isPromised(world, other, node),
};
