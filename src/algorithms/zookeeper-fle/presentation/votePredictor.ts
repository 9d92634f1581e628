/**
 * Predicts which servers would give up their own vote for a candidate's in a new election, by
 * ZooKeeper's order of epoch, zxid and server ID. Loaded on demand.
 */
import type {
  NodeId,
  TranslatablePhrase,
  VotePrediction,
  VotePredictor,
  WorldView,
} from '../../../engine/protocol';
import { getMajoritySize } from '../../shared/quorum';
import type { State, Vote } from '../protocol/types';
import { createSelfVote, isBetterVote } from '../protocol/votes';
import { formatZxid } from '../protocol/zxid';

const texts = {
  'fleVote.ifStarted':
    'In a new election, each server compares its own vote with {{candidate, node}}’s:',
  'fleVote.ifRestarted':
    'If {{candidate, node}} restarted for a new election, each server would compare its own vote with {{candidate, node}}’s:',
  'fleVote.self': 'Votes for itself',
  'fleVote.down': 'Is down',
  'fleVote.paused': 'Is paused',
  'fleVote.unreachable': 'Is partitioned from {{candidate, node}}',
  'fleVote.epoch.lower': 'Its currentEpoch is lower ({{own}} < {{asked}})',
  'fleVote.epoch.higher': 'Its currentEpoch is higher ({{own}} > {{asked}})',
  'fleVote.zxid.lower': 'Same epoch, lower zxid ({{own}} < {{asked}})',
  'fleVote.zxid.higher': 'Same epoch, higher zxid ({{own}} > {{asked}})',
  'fleVote.id.lower': 'Same epoch and zxid, lower ID ({{own}} < {{asked}})',
  'fleVote.id.higher': 'Same epoch and zxid, higher ID ({{own}} > {{asked}})',
  'fleVote.wins': '{{candidate, Node}} would win.',
  'fleVote.loses': '{{candidate, Node}} cannot win this election.',
  'fleVote.outranked':
    'But {{best, node}} has a better vote, so {{candidate, node}} wins only if that vote arrives too late.',
};

type Values = NonNullable<TranslatablePhrase['values']>;
type Answer = readonly [isGranted: boolean, reason: string, values?: Values];

function predict(world: WorldView, servers: readonly NodeId[], candidate: NodeId): VotePrediction {
  const getRank = (node: NodeId): number => world.node(node).priority;
  const getVote = (node: NodeId): Vote => createSelfVote(world.part(node, 'fle') as State, node);
  const createPhrase = (name: string, values: Values = {}): TranslatablePhrase => ({
    key: `fleVote.${name}`,
    values: { candidate, ...values },
  });
  const asked = getVote(candidate);
  let best = asked;
  const predictAnswer = (voter: NodeId): Answer => {
    if (voter === candidate) return [true, 'self'];
    const { up, paused } = world.node(voter);
    if (!up) return [false, 'down'];
    if (paused) return [false, 'paused'];
    if (!world.linked(candidate, voter) || !world.linked(voter, candidate))
      return [false, 'unreachable'];
    const own = getVote(voter);
    if (isBetterVote(own, best, getRank)) best = own;
    const isGranted = isBetterVote(asked, own, getRank);
    const order = isGranted ? 'lower' : 'higher';
    if (own.peerEpoch !== asked.peerEpoch)
      return [isGranted, `epoch.${order}`, { own: own.peerEpoch, asked: asked.peerEpoch }];
    if (own.zxid !== asked.zxid)
      return [
        isGranted,
        `zxid.${order}`,
        { own: formatZxid(own.zxid), asked: formatZxid(asked.zxid) },
      ];
    return [isGranted, `id.${order}`, { own: getRank(voter), asked: getRank(candidate) }];
  };
  const votes = servers.map((node) => {
    const [isGranted, reason, values] = predictAnswer(node);
    return { node, isGranted, reason: createPhrase(reason, values) };
  });
  const granted = votes.filter(({ isGranted }) => isGranted).length;
  const needed = getMajoritySize(servers.length);
  const outcome = granted < needed ? 'loses' : best === asked ? 'wins' : 'outranked';
  return {
    premise: createPhrase(world.node(candidate).up ? 'ifStarted' : 'ifRestarted'),
    votes,
    granted,
    needed,
    canWin: outcome === 'wins',
    outcome: createPhrase(outcome, { best: best.leader }),
  };
}

export const votePredictor: VotePredictor = {
  predict,
  // Every LOOKING server is a candidate, so only an elected server counts as one here.
  isCandidate: (state) => {
    const { state: peerState, zab } = state as State;
    return peerState === 'LEADING' && zab !== 'BROADCAST';
  },
  texts,
};
