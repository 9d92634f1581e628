/** Checks the captions of Fast Leader Election by their keys and values, against votes, epochs and logs. */
import { getNodeSnapshot } from '../../../../narration/testing/captionClaimHelpers';
import type { StepEvidence } from '../../../shared/testing/createStepClaims';
import {
  createStepPhraseChecks,
  resolveNode,
  toUs,
} from '../../../shared/testing/createStepClaims';
import type { Params, ReceivedVote, State } from '../../protocol/types';

/** Formats a transaction ID as captions do: "epoch.counter", or "none". */
const formatZxid = (zxid: number): string =>
  zxid === 0 ? 'none' : `${Math.floor(zxid / 2 ** 32)}.${zxid % 2 ** 32}`;
const formatLastZxid = ({ stable }: State): string =>
  formatZxid(stable.log.chunks.at(-1)?.at(-1)?.zxid ?? 0);

/** Counts the received votes that match the server's current vote. */
const countMatchingVotes = ({ vote, round, recvset }: State): number =>
  Object.values(recvset).filter(
    (one) =>
      one.leader === vote.leader &&
      one.zxid === vote.zxid &&
      one.round === round &&
      one.peerEpoch === vote.peerEpoch,
  ).length;

/** True if a quorum and the leader itself have confirmed the leader, counting the vote just received. */
function isConfirmed(
  { before, message, from, node, quorum }: StepEvidence<State>,
  leader: string,
): boolean {
  const received = message as unknown as ReceivedVote;
  const sets = [before.recvset, before.outofelection];
  const hasQuorum = sets.some(
    (votes) =>
      Object.values({ ...votes, [from]: received }).filter((one) => one.leader === leader).length >=
      quorum,
  );
  if (leader === node) return hasQuorum && received.round === before.round;
  return (
    hasQuorum && [...sets, { [from]: received }].some((votes) => votes[leader]?.state === 'LEADING')
  );
}

export const phraseChecks = createStepPhraseChecks<State, Params>({
  'ST1 ST2.looking': ({ kind }) => kind === 'start',
  RS1: ({ kind }) => kind === 'restart',
  'ST1 ST2.looking RS1 PI2 BR1.* SL1.* IL1.* CL3': ({ after, node }, { round }) =>
    after.state === 'LOOKING' && after.round === round && after.vote.leader === node,
  // A belief is announced only after the disk write.
  'ST2.leading ST2.following': ({ step, now, after }, { epoch }) =>
    step.effects.some((effect) => effect.do === 'persist') ||
    (now.leader === after.vote.leader && now.attempt === epoch),
  'ST2.leading': ({ after, node }) => after.vote.leader === node,
  'ST2.following ST2.joining NO5': ({ after }, { leader }) => after.vote.leader === leader,
  'ST2.joining': ({ after }) => after.zab === 'SYNCHRONIZATION',
  'SL1.* IL1.other': ({ before }, { lost }) => before.vote.leader === lost,
  'SL1.true': ({ was, timer }) => was.role !== 'looking' && timer === 'syncLimit',
  'SL1.false': ({ before }) => before.state === 'FOLLOWING',
  'IL1.other': ({ was }) => was.role === 'joining',
  'IL1.LEADING': ({ was }) => was.role === 'elected',
  PI2: ({ was }) => was.role === 'leading',
  'PI2 FI3 AE3 AK2 CO1': ({ quorum, size }, { majority, voters }) =>
    majority === quorum && voters === size,
  'BR1.LEADERINFO': ({ message, before }, { proposed, accepted }) =>
    message['epoch'] === proposed &&
    before.stable.acceptedEpoch === accepted &&
    Number(proposed) < accepted,

  'LK2 NO1 NO2 NO4.worse FW1.worse': ({ after, node }, { choice }) =>
    after.vote.leader === resolveNode(choice, node),
  'NO4.* FW1.*': ({ message, from }, { senderChoice }) =>
    message['leader'] === resolveNode(senderChoice, from),
  'NO4.own FW1.own FI2.itself': ({ node, from }) => node === from,
  'NO2 NO4.same': ({ message, after }) => message['leader'] === after.vote.leader,
  LK2: ({ after, countRecipients }, { silenceMs }) =>
    countRecipients('NOTIFICATION') > 0 && Math.round(after.notTimeoutUs) === toUs(silenceMs),
  'WR1.*': ({ message }) => message['state'] === 'LOOKING',
  'WR1.LEADING': ({ sendsTo, from }) => sendsTo(from, 'NOTIFICATION', { state: 'LEADING' }),
  'WR1.other': ({ sendsTo, from }, { leader }) => sendsTo(from, 'NOTIFICATION', { leader }),
  NO1: ({ before, after }, { round }) => after.round === round && before.round < round,
  NO2: ({ after, countRecipients, size }) =>
    countRecipients('NOTIFICATION', { leader: after.vote.leader }) >= size - 1,
  'NO3.*': ({ message, sendsTo, from }, { its, round }) =>
    message['round'] === its &&
    Number(its) < Number(round) &&
    sendsTo(from, 'NOTIFICATION', { round }),
  NO5: ({ after, size }, { count, voters }) =>
    countMatchingVotes(after) === count && voters === size,
  'NO5 FW1.same': ({ after, quorum }) => countMatchingVotes(after) >= quorum,
  'NO5 FW1.*': ({ after, params }, { finalizeMs }) =>
    after.finalizing && Math.round(params.finalizeWaitUs) === toUs(finalizeMs),
  'NO7.*': ({ after }) => after.state === 'LOOKING',
  'NO7.LEADING': ({ message }) => message['state'] === 'LEADING',
  'NO7.other': ({ message }, { named }) =>
    message['state'] === 'FOLLOWING' && message['leader'] === named,
  'NO6.other NO8.other': (at, { leader }) => isConfirmed(at, String(leader)),
  'NO6.other NO8.other FW3.other*': ({ now, sendsTo }, { leader }) =>
    now.role === 'joining' && sendsTo(leader, 'FOLLOWERINFO'),
  'NO6.self NO8.self FW3.self*': ({ now, isLeader }) => now.role === 'elected' && !isLeader,
  'FW3.other FW3.self': ({ before, timer }) => before.finalizing && timer === 'finalize',
  'FW3.other*': ({ before }, { leader }) => before.vote.leader === leader,

  FI1: ({ was }) => !['elected', 'leading'].includes(was.role),
  'FI1 AE2': ({ sendsTo, from }) => sendsTo(from, 'CLOSE'),
  'FI2.*': ({ after, from }) => after.learners[from] !== undefined,
  'FI2.early FI2.late': ({ message }) => message['type'] === 'FOLLOWERINFO',
  'FI2.late': ({ sendsTo, from }, { epoch }) => sendsTo(from, 'LEADERINFO', { epoch }),
  FI3: ({ after, quorum }, { epoch }) => {
    const learners = Object.values(after.learners);
    return learners.length >= quorum && learners.every((one) => one.acceptedEpoch < Number(epoch));
  },
  'FI3 LI1': ({ after }, { epoch }) => after.stable.acceptedEpoch === epoch,
  LI1: ({ before }, { epoch }) => before.stable.acceptedEpoch < Number(epoch),
  LI2: ({ before }, { epoch }) => before.stable.acceptedEpoch === epoch,
  'AE1.* AK1.*': ({ after }, { epoch }) => after.epoch === epoch,
  AE2: ({ message }) => message['type'] === 'ACKEPOCH',
  'ST2.leading ST2.following AE3 NL1.*': ({ after }, { epoch }) =>
    after.stable.currentEpoch === epoch,
  AE4: ({ sendsTo, from }, { epoch }) => sendsTo(from, 'NEWLEADER', { epoch }),
  'NL1.*': ({ message }, { count }) => (message['entries'] as readonly unknown[]).length === count,
  'AK1.*': ({ message }, { stored }) => formatZxid(Number(message['zxid'])) === stored,
  AK2: ({ wasLeader, isLeader }) => isLeader && !wasLeader,
  'AK2 UD1': ({ now }, { epoch }) => now.leader !== null && now.attempt === epoch,
  // The follower may have changed state since it sent its acknowledgment.
  AK3: ({ context, from, after }, { epoch }) =>
    after.epoch === epoch || getNodeSnapshot(context.now, from).attempt === epoch,

  'RS1 RQ1 PR1': ({ after }, { zxid }) => formatLastZxid(after) === zxid,
  RQ1: ({ before }, { zxid }) => formatLastZxid(before) !== zxid,
  'RQ2.true': ({ was, node }, { leader }) => was.leader === leader && leader !== node,
  'RQ2.false': ({ was }) => was.role !== 'leading',
  'CO1 CM1': ({ after }, { committed }) => formatZxid(after.committed) === committed,
  CO1: ({ before, after }) => after.committed > before.committed,
  PI1: ({ isLeader, countRecipients }) => isLeader || countRecipients('PING') > 0,
  PG1: ({ sendsTo, from }) => sendsTo(from, 'PING'),
  PO1: ({ message }) => message['type'] === 'PING',
  'CL1 CL2 CL3': ({ message }) => message['type'] === 'CLOSE',
  CL1: ({ after, from }) => after.learners[from] === undefined,
  CL2: ({ after, from, params }, { connectMs }) =>
    after.vote.leader === from && Math.round(params.connectUs) === toUs(connectMs),
  CN1: ({ after, sendsTo }, { leader }) => after.tries > 1 && sendsTo(leader, 'FOLLOWERINFO'),
});
