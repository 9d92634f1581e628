/** Derives the answers that depend on a majority: quorums, votes, winners and epochs. */
import type { NodeId, TranslatablePhrase, WorldView } from '../../engine/protocol';
import { groupBy } from '../../lib/collections/groupBy';
import {
  formatNodes,
  formatNodesInSentence,
  getExerciseNouns,
} from '../../session/exercises/describeExercise';
import { countStartupEvents } from '../../lib/countStartupEvents';
import type { Playhead, RunView } from '../../session/types';
import {
  computeAnswer,
  getQuorumSize,
  getWorldAfter,
  getWorldAtStart,
  mapReachableServers,
  listAttempts,
} from './computeAnswer';
import { findVotePredictor, listPossibleWinners, listServers } from './possibleWinners';
import { fillTemplate } from '../../lib/textFormats';

export function describeQuorum(run: RunView): string {
  const { length } = listServers(run);
  const { node } = getExerciseNouns(run);
  return `A quorum is more than half of all ${length} ${node === 'node' ? 'server' : node}s: ⌊${length}/2⌋ + 1 = ${getQuorumSize(run)}.`;
}

export function explainQuorums(run: RunView, to: Playhead): readonly string[] {
  const reachable = mapReachableServers(run, getWorldAfter(run, to.event));
  const groups = [...groupBy([...reachable], ([, others]) => others.join('\n')).values()];
  const sentences = groups.map((group) => {
    const count = group[0]?.[1].length ?? 0;
    const subject = formatNodes(
      run,
      group.map(([id]) => id),
    );
    if (count === 1 && getQuorumSize(run) > 1) return `${subject} reaches no other live server.`;
    const reach =
      group.length === count
        ? `form a group of ${count} live servers`
        : `can reach ${count} live servers`;
    return `${subject} ${reach}, which is ${count >= getQuorumSize(run) ? 'a quorum' : 'too few'}.`;
  });
  return [describeQuorum(run), ...sentences];
}

/** Says how each other server compares itself with the candidate. Returns none unless exactly `voters` support it. */
function explainEachVote(
  run: RunView,
  world: WorldView,
  candidate: NodeId,
  voters: readonly NodeId[],
): readonly string[] {
  const predictor = findVotePredictor(run);
  const votes = predictor
    ?.predict(world, listServers(run), candidate)
    .votes.filter(({ node }) => node !== candidate);
  if (!votes?.every(({ node, isGranted }) => isGranted === voters.includes(node))) return [];
  const format = ({ key, values }: TranslatablePhrase): string =>
    fillTemplate(predictor?.texts[key] ?? '', values, getExerciseNouns(run).node);
  return votes.map(({ node, isGranted, reason }) => {
    // Reasons such as "Is down" have no subject.
    const text = format(reason).replace(
      /^(Is|Has|Still|Already) /,
      (start) => `It ${start.toLowerCase()}`,
    );
    return `${formatNodes(run, [node])} ${isGranted ? 'votes' : 'does not vote'} for ${formatNodesInSentence(run, [candidate])}. ${text}.`;
  });
}

/** Lists the nodes that start an election, with the event in which each does so last. */
const mapCandidates = (run: RunView, from: Playhead, to: Playhead): ReadonlyMap<NodeId, number> =>
  new Map(listAttempts(run, from, to).map(({ node, event }) => [node, event]));

export function explainVoters(
  run: RunView,
  from: Playhead,
  to: Playhead,
  voters: readonly NodeId[],
  named?: NodeId,
): readonly string[] {
  const candidates = mapCandidates(run, from, to);
  const [candidate = named] = named === undefined ? candidates.keys() : [];
  const event = candidate === undefined ? undefined : candidates.get(candidate);
  if (candidate === undefined || event === undefined) return [];
  return explainEachVote(run, getWorldAfter(run, event + 1), candidate, voters);
}

const describeVotes = (run: RunView, voters: readonly NodeId[]): string =>
  voters.length === 0
    ? 'only its own vote'
    : `${voters.length + 1} votes, from itself and ${formatNodesInSentence(run, voters)}`;

/** Counts each candidate's votes. Returns none if the counts do not explain the result. */
export function explainTally(
  run: RunView,
  from: Playhead,
  to: Playhead,
  winner: NodeId | null,
): readonly string[] {
  const tallies = [...mapCandidates(run, from, to).keys()].map((candidate) => {
    const answer = computeAnswer(run, { type: 'nodes', of: 'voters', candidate }, from, to);
    const voters = answer?.type === 'nodes' ? answer.value : [];
    return { candidate, voters, wins: voters.length + 1 >= getQuorumSize(run) };
  });
  if (
    tallies.length === 0 ||
    tallies.some(({ candidate, wins }) => wins !== (candidate === winner))
  )
    return [];
  const sentences = tallies.map(
    ({ candidate, voters, wins }) =>
      `${formatNodes(run, [candidate])} gets ${describeVotes(run, voters)}, so it ${wins ? 'wins' : 'does not win'}.`,
  );
  return [describeQuorum(run), ...sentences];
}

/** For algorithms in which the servers converge on the best vote: which side has a quorum, and why the winner's vote is best. */
export function explainAgreement(
  run: RunView,
  to: Playhead,
  winner: NodeId | null,
): readonly string[] {
  if (run.commands.some(({ us }) => us > 0)) return [];
  const reachable = mapReachableServers(run, getWorldAfter(run, to.event));
  const side = winner === null ? [] : (reachable.get(winner) ?? []);
  const sides = side.length === reachable.size ? [] : explainQuorums(run, to);
  if (winner === null) return sides;
  const start = getWorldAtStart(run, { event: countStartupEvents(run), us: 0 });
  return [...sides, ...explainEachVote(run, start, winner, side)];
}

/** Explains an epoch that is one higher than that of the winner's last zxid. */
export function explainEpoch(
  run: RunView,
  winner: NodeId | null,
  epoch: number,
): readonly string[] {
  const { logs, terms } = run.scenario.initial ?? {};
  const isPlain = run.algorithm.presentation.logs?.unit === 'epoch' && terms === undefined;
  if (!isPlain || winner === null || logs?.[winner]?.at(-1) !== epoch - 1) return [];
  return [
    `${formatNodes(run, [winner])} wins, and its last zxid is from epoch ${epoch - 1}.`,
    `The new epoch is ${epoch - 1} + 1 = ${epoch}.`,
  ];
}

export function explainPossibleWinners(run: RunView, from: Playhead): readonly string[] {
  const world = getWorldAtStart(run, from);
  const servers = listServers(run);
  const winners = listPossibleWinners(run, world) ?? [];
  const sentences = servers.map((id) => {
    const subject = formatNodes(run, [id]);
    if (!world.node(id).up) return `${subject} is down.`;
    const prediction = findVotePredictor(run)?.predict(world, servers, id);
    if (prediction?.canWin !== winners.includes(id))
      return `${subject} can win only in a later term.`;
    const voters = prediction.votes
      .filter(({ node, isGranted }) => isGranted && node !== id)
      .map(({ node }) => node);
    return `${subject} would get ${describeVotes(run, voters)}, so it ${prediction.canWin ? 'can' : 'cannot'} win.`;
  });
  return [describeQuorum(run), ...sentences];
}
