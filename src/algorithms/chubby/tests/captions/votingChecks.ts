/** Verifies the captions of the vote by their keys and values, against messages and the replicas' states. */
import type { Step, WorldView } from '../../../../engine/protocol';
import type { PhraseChecks } from '../../../../narration/testing/captionClaimHelpers';
import type { Params, ReplicaState } from '../../protocol/types';

type Values = Parameters<PhraseChecks[string]>[0];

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

const countSent = ({ effects }: Step, type: string, granted?: boolean): number =>
  new Set(
    effects.flatMap((one) =>
      one.do === 'send' && one.message.type === type && one.message['granted'] === granted
        ? one.to
        : [],
    ),
  ).size;
/** The messages then leave in a later step. */
const waitsForDisk = ({ effects }: Step): boolean =>
  effects.some((one) => one.do === 'persist' && one.writeUs > 0);
const isBroadcast = (step: Step, type: string): boolean =>
  waitsForDisk(step) || countSent(step, type) === step.world.candidates.length - 1;

/** Checks a step's caption, whose `node` and `from` must be those of the step. */
const ofStep =
  (
    holds: (values: Values, step: Step, before: ReplicaState, after: ReplicaState) => boolean,
  ): PhraseChecks[string] =>
  (values, _world, step) =>
    step !== null &&
    values['node'] === step.node &&
    values['from'] === (step.from ?? '') &&
    holds(values, step, step.before as ReplicaState, step.after as ReplicaState);

const refuses = (step: Step): boolean => countSent(step, 'VOTE', false) === 1;
const promises = ({ node, from, leaseMs }: Values, { world }: Step): boolean =>
  isPromised(world, node, from) &&
  Math.abs(getPromiseLeftUs(world, node) / 1000 - Number(leaseMs)) < 1;
const haveVoted = ({ node, nodes }: Values, world: WorldView): boolean =>
  listNamed(nodes).every((id) => read(world, id).stable.acceptedMaster === node);
const isQuorum = ({ needed, total, count }: Values, world: WorldView): boolean =>
  needed === getQuorum(world) && (total ?? count) === world.candidates.length;

/** True if the master's lease counts from a later time than its election. */
function isRenewed(world: WorldView, node: unknown): boolean {
  const { leaseUs, marginPpm } = world.params as Params;
  const { leaseEnd, sentUs, votes } = read(world, node);
  return (
    leaseEnd !== null && (votes.length === 0 || leaseEnd > sentUs + leaseUs * (1 - marginPpm / 1e6))
  );
}

export const votingChecks: PhraseChecks = {
  'say.EL1': ofStep(
    (values, step) =>
      isBroadcast(step, 'VOTE_REQ') &&
      isPromised(step.world, step.node, step.node) &&
      isQuorum(values, step.world),
  ),
  'say.VR1.promised': ofStep(
    ({ node, promisedTo }, step) => refuses(step) && isPromised(step.world, node, promisedTo),
  ),
  'say.VR1.self': ofStep(({ node }, step) => refuses(step) && isPromised(step.world, node, node)),
  'say.VR1.waiting': ofStep((_, step, { role }) => refuses(step) && role === 'waiting'),
  'say.VR1.stale': ofStep(
    ({ ballot, promisedBallot }, step, { stable }) =>
      refuses(step) && promisedBallot === stable.promisedBallot && Number(ballot) <= promisedBallot,
  ),
  'say.VR2': ofStep(
    (values, step) =>
      (waitsForDisk(step) || countSent(step, 'VOTE', true) === 1) && promises(values, step),
  ),
  'say.VO1': ofStep(
    ({ needed, votes }, { world }, _, after) =>
      needed === getQuorum(world) && votes === after.votes.filter(({ granted }) => granted).length,
  ),
  'say.VO3': ofStep(
    ({ votes, total }, step, _, { role }) =>
      (total === undefined || total === step.world.candidates.length) &&
      role === 'master' &&
      votes === getQuorum(step.world) &&
      isBroadcast(step, 'RENEW'),
  ),
  'say.RN1': ofStep((_, step) => isBroadcast(step, 'RENEW')),
  'say.RN2.true': ofStep(
    (values, step, { master }) => master !== step.from && promises(values, step),
  ),
  'say.RN2.false': ofStep(
    (values, step, { master }) => master === step.from && promises(values, step),
  ),
  'say.RN3.true': ofStep(
    (_, step, before, after) => step.message?.['round'] === 1 && after.leaseEnd! > before.leaseEnd!,
  ),
  'say.RN3.false': ofStep(
    (values, step, before, after) =>
      isQuorum(values, step.world) && after.leaseEnd! > before.leaseEnd!,
  ),
  'say.PR1.true': (values, world, step) =>
    votingChecks['say.PR1.false']!(values, world, step) &&
    read(world, values['node']).waitUntil === null,
  'say.PR1.false': ofStep(
    ({ node }, { world }, { promiseUntil }) =>
      world.node(String(node)).clock.localUs >= promiseUntil!,
  ),
  'say.LE1': ofStep(
    ({ node }, { world }, { leaseEnd }, { role }) =>
      role !== 'master' && world.node(String(node)).clock.localUs >= leaseEnd!,
  ),
  'say.TK1': ofStep(
    ({ epoch }, step, { newest }) =>
      epoch === newest.database.epoch + 1 && isBroadcast(step, 'WRITE'),
  ),
  'say.TK3': ofStep(
    ({ epoch }, { world }, _, { stable, synced }) =>
      epoch === stable.database.epoch && synced.length >= getQuorum(world),
  ),
  'say.WR2': ofStep(
    (_, step, _before, { stable }) => stable.database.epoch === step.message?.['epoch'],
  ),
  'quiet.word.WRITE_ACK': ofStep((_, step) => step.message?.type === 'WRITE_ACK'),
  'quiet.word.RENEW': ofStep(
    ({ node, from }, { world }) =>
      (getPromiseLeftUs(world, node) > 0 && !isPromised(world, node, from)) ||
      (read(world, node).role === 'waiting' && read(world, node).stable.acceptedMaster !== from),
  ),
  'quiet.word.RENEW.first': (...args) => votingChecks['quiet.word.RENEW']!(...args),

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
