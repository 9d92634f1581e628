/** Describes the present stage of an election or a renewal. Playback shows these between key events. */
import type {
  LeaderlessExplanation,
  NodeId,
  TranslatablePhrase,
  WorldView,
} from '../../../../engine/protocol';
import { formatNameList } from '../../../../lib/formatNameList';
import { getMajoritySize } from '../../../shared/quorum';
import { findRestartWait } from '../index';
import { findBlockingLease } from '../masterLease';
import { ANNOUNCEMENT_ROUND, FIRST_RENEWAL_ROUND, listLiveReplicas } from './replicas';
import type { LiveReplica } from './replicas';

const ONE_VOTE = 'A replica votes for at most one candidate until its promise expires.';

export const stateTexts = {
  'state.bound':
    '{{node, Node}} no longer renews its lease. The promises to it rule out another master for about {{left, duration}} more.',
  'state.free_one':
    '{{nodes, Node}} is bound by no promise, and waits a random time before asking for votes.',
  'state.free_other':
    '{{nodes, Node}} are bound by no promise. Each waits a random time before asking for votes.',
  'state.asking':
    '{{node, Node}} has voted for itself and asks the others for their votes. It needs a majority: {{needed}} of {{total}}.',
  'state.voted': `{{nodes, Node}} voted for {{node, node}}. ${ONE_VOTE}`,
  'state.votedExcept':
    '{{nodes, Node}} voted for {{node, node}}. {{other, Node}} cannot, because it is still promised to {{to, node}}.',
  'state.competing': `{{nodes, Node}} compete for votes. ${ONE_VOTE}`,
  'state.announced':
    'A majority knows that {{node, node}} is the master. Its lease is running down, and only a majority can renew it.',
  'state.renewing':
    '{{node, Node}} needs {{needed}} of {{total}} replicas to renew their promises before its lease runs out.',
  'state.renewed':
    '{{node, Node}} is the master. It keeps its lease by winning a majority again for each renewal.',
  'state.holdout':
    '{{node, Node}} is the master. {{other, Node}} cannot follow it while its vote for another candidate binds it.',
  'state.unrenewed':
    '{{node, Node}}’s lease is running down, because no majority has answered its last {{rounds}} requests to renew it.',
};

const formatIds = (replicas: readonly LiveReplica[]): string =>
  formatNameList(replicas.map(({ id }) => id));

const getQuorumValues = ({ candidates }: WorldView) => ({
  needed: getMajoritySize(candidates.length),
  total: candidates.length,
});

function describeCampaign(
  { id: node, state: { ballot } }: LiveReplica,
  live: readonly LiveReplica[],
  world: WorldView,
): TranslatablePhrase {
  const others = live.filter(({ id }) => id !== node);
  const hasVoted = ({ state }: LiveReplica): boolean => state.stable.promisedBallot === ballot;
  const voters = others.filter(hasVoted);
  if (voters.length === 0)
    return { key: 'state.asking', values: { node, ...getQuorumValues(world) } };
  const values = { node, nodes: formatIds(live.filter(hasVoted)) };
  const bound = others.find(
    (one) =>
      one.state.heard === ballot &&
      !hasVoted(one) &&
      ![null, node, one.id].includes(one.promisedTo),
  );
  return bound?.promisedTo
    ? { key: 'state.votedExcept', values: { ...values, other: bound.id, to: bound.promisedTo } }
    : { key: 'state.voted', values };
}

export function describeElection(world: WorldView): LeaderlessExplanation | null {
  const restartWait = findRestartWait(world);
  if (restartWait !== null) return restartWait;
  const live = listLiveReplicas(world);
  const running = live.filter(({ id }) => !world.node(id).paused);
  const candidates = running.filter(({ state }) => state.role === 'candidate');
  const [candidate, rival] = candidates;
  if (rival) return { key: 'state.competing', values: { nodes: formatIds(candidates) } };
  if (candidate) return describeCampaign(candidate, live, world);
  const lease = findBlockingLease(world);
  if (lease?.of && live.some(({ state }) => state.master === lease.of))
    return { key: 'state.bound', values: { node: lease.of }, until: lease.until };
  const free = running.filter(
    ({ id, promisedTo }) =>
      promisedTo === null && world.node(id).timers.some(({ name }) => name === 'backoff'),
  );
  if (free.length === 0) return null;
  return { key: 'state.free', values: { nodes: formatIds(free), count: free.length } };
}

export function describeLease(world: WorldView, node: NodeId): TranslatablePhrase | null {
  const live = listLiveReplicas(world);
  const master = live.find(({ id }) => id === node)?.state;
  const { needed, total } = getQuorumValues(world);
  if (master === undefined || total === 1) return null;
  const { round, rounds } = master;
  if (round === ANNOUNCEMENT_ROUND) return { key: 'state.announced', values: { node } };
  const open = rounds.length - 1 - rounds.findLastIndex(({ acks }) => acks.length >= needed);
  if (open > 1) return { key: 'state.unrenewed', values: { node, rounds: open } };
  const holdout = live.find(({ promisedTo }) => (promisedTo ?? node) !== node);
  if (holdout) return { key: 'state.holdout', values: { node, other: holdout.id } };
  return open === 1 && round === FIRST_RENEWAL_ROUND
    ? { key: 'state.renewing', values: { node, needed, total } }
    : { key: 'state.renewed', values: { node } };
}
