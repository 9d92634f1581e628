/** Checks the captions of every ring election by their keys and values. The variants share some keys. */
import type { PhraseChecks } from '../../../../narration/testing/captionClaimHelpers';
import {
  doesCaptionListMatchNodes,
  getNodeSnapshot,
} from '../../../../narration/testing/captionClaimHelpers';
import type { StepEvidence } from '../../../shared/testing/createStepClaims';
import { createStepPhraseChecks, toUs } from '../../../shared/testing/createStepClaims';
import { pingChecks } from '../../../shared/testing/pingCaptionChecks';
import type { Params, State } from '../../protocol/types';

type Evidence = StepEvidence<State, Params>;

const TOKENS = ['ELECTION', 'ELECTED', 'COORDINATOR', 'PROBE', 'REPLY'];

const outranks = ({ params }: Evidence, a: unknown, b: unknown): boolean =>
  params.winner === 'max' ? Number(a) > Number(b) : Number(a) < Number(b);
const isParticipant = ({ status }: State): boolean => status === 'running' || status === 'outbid';
const getList = ({ list }: Evidence['message']) => (list ?? []) as readonly string[];

const stepChecks = createStepPhraseChecks<State, Params>({
  ...pingChecks,
  'ST1 ST2': ({ kind }) => kind === 'start',
  ST3: ({ kind }) => kind === 'restart',
  'ST1 ST3 SU1.* SU3 HI7': ({ step, after, isLeader }) =>
    step.message === null && after.status === 'running' && !isLeader,
  'ST1 ST3 SU1.* SU3 HI7 PD8.true': (
    { ownId, node, size, sendsTo, countRecipients },
    { own, next },
  ) =>
    own === ownId &&
    (sendsTo(next, 'ELECTION', ({ id, list }) => id === own || String(list) === node) ||
      (sendsTo(next, 'PROBE', { id: own }) &&
        countRecipients('PROBE', { hopsLeft: 1 }) === Math.min(2, Math.max(1, size - 1)))),
  'ST2 PD8.false HS8': ({ countRecipients }) => TOKENS.every((type) => countRecipients(type) === 0),
  'ST4.true PA5 CR5 CR9 HS7 LI5.true HI5.true': ({ isLeader }) => isLeader,
  'ST4.false LI3 LI5.other': ({ now }, { leader }) => now.leader === leader,
  'SU1.silent SU1.suspects': ({ was }, { leader }) => was.leader === leader,
  'SU1.silent': ({ timer }) => timer === 'pingWait',
  SU2: ({ before }) => isParticipant(before),
  'SU3 HI7': ({ was }) => was.leader === null,

  'PA2 PA4': ({ message }) => message['type'] === 'ACK',
  PA2: ({ before, after, from }, { what }) => {
    const left = after.unacked.map(({ token }) => JSON.stringify(token));
    const acked = before.unacked.find(({ token }) => !left.includes(JSON.stringify(token)));
    if (acked?.to !== from) return false;
    const { token } = acked;
    const named = /n?\d+/.exec(String(what))?.[0];
    if (token.type !== 'ELECTION') return named === undefined;
    return named === String('id' in token ? token.id : token.initiator);
  },
  PA3: ({ before, params, sendsTo }, { silent, next, ackMs }) =>
    before.unacked.some(({ to, token }) => to === silent && sendsTo(next, token.type)) &&
    toUs(ackMs) === params.ackWaitUs,
  PA4: ({ before, after }) => after.unacked.length === before.unacked.length,
  PA6: ({ before, message: { attempt, number }, countRecipients }, { type, origin }) =>
    before.seen.includes(
      (attempt === undefined ? [origin, number] : [type, origin, attempt]).join('/'),
    ) && countRecipients(String(type)) === 0,

  'CR2 CR3 CR4 CR6 CR7 CR9 HS2 HS3 HS4 HS9 PD2 PD3 PD4 PD5 PD6 PD7 HI2 HI3 HI4 HI5.*': (
    { message },
    { id },
  ) => message['id'] === id,
  'CR2 CR3 CR4 CR9 HS2 HS3 HS4 PD3 PD4 HI2 HI3': ({ params }, { better }) =>
    better === (params.winner === 'max' ? 'higher' : 'lower'),
  'CR3 CR5 HS2 HS3 HS7 HI2': ({ ownId }, { own }) => own === ownId,
  'CR2 HS2 HS3': (at, { id }) => outranks(at, id, at.ownId),
  'CR3 CR4 CR9 HS4 HI2': (at, { id }) => outranks(at, at.ownId, id),
  HI3: (at, { id }) => !outranks(at, at.ownId, id),
  'CR2 CR6 PD2 PD5 HI3': ({ sendsTo }, { id, next }) => sendsTo(next, 'ELECTION', { id }),
  'CR3 HI2': ({ sendsTo }, { own, next }) => sendsTo(next, 'ELECTION', { id: own }),
  'CR3 PD8.true': ({ before }) => !isParticipant(before),
  'CR5 HS7': ({ message, sendsTo }, { own, next }) =>
    message['id'] === own && sendsTo(next, 'ELECTED', { id: own }),
  'CR6 PD4 PD5': ({ after }) => after.status !== 'running',
  'CR7 HS9 PD6 PD7 HI4 HI5.*': ({ now, context, sendsTo }, { id, holder, next }) =>
    now.leader === holder && context.rank(holder) === id && sendsTo(next, 'ELECTED', { id }),
  'CR8 HS10 PD9 LI6': ({ message, node, ownId }) => {
    const creator = message['initiator'] ?? message['by'];
    return creator === undefined ? message['id'] === ownId : creator === node;
  },
  CR9: ({ wasLeader }) => wasLeader,
  'HI4 HI6': ({ message, node }) => message['initiator'] === node,
  HI6: ({ countRecipients }) => countRecipients('ELECTED') === 0,

  'LI2.* LI4': ({ message }, { initiator }) => message['initiator'] === initiator,
  'LI2.*': ({ getRecipients, node }, { next }) =>
    getRecipients('ELECTION', (sent) => getList(sent).at(-1) === node).join() === next,
  'LI2.false': ({ context }, { next }) => !getNodeSnapshot(context.now, String(next)).up,
  LI3: (at, { leader, best }) =>
    best === (at.params.winner === 'max' ? 'highest' : 'lowest') &&
    getList(at.message).every(
      (id) => id === leader || outranks(at, at.context.rank(String(leader)), at.context.rank(id)),
    ),
  'LI3 LI5.*': ({ sendsTo }, { next }) => sendsTo(next, 'COORDINATOR'),
  LI4: ({ message, node }) => getList(message).includes(node),

  HS2: ({ sendsTo }, { id, next }) => sendsTo(next, 'PROBE', { id }),
  HS3: ({ message, context, sendsTo, from }, { holder }) =>
    Number(message['hopsLeft']) <= 1 &&
    sendsTo(from, 'REPLY', { id: context.rank(String(holder)) }),
  'HS5.*': ({ message, context, sendsTo }, { holder, next }) =>
    message['id'] === context.rank(String(holder)) && sendsTo(next, 'REPLY'),
  'HS5.true': ({ message, context }, { next }) => message['id'] === context.rank(String(next)),
  'HS6.true': ({ before, after, countRecipients }, { hops }) =>
    after.phase === before.phase + 1 && countRecipients('PROBE', { hopsLeft: hops }) > 0,
  'HS6.false': ({ after }) => after.answered.length === 1,

  PD2: ({ after }, { tid, id }) => after.tid === tid && after.ntid === id,
  'PD3 PD4': ({ before }, { tid, ntid }) => before.tid === tid && before.ntid === ntid,
  PD3: (at, { tid, ntid, id, next }) =>
    !outranks(at, tid, ntid) &&
    !outranks(at, id, ntid) &&
    at.after.tid === ntid &&
    at.sendsTo(next, 'ELECTION', { id: ntid }),
  'PD3 PD8.true': ({ after }) => after.status === 'running',
  PD4: (at, { tid, ntid, id }) =>
    (outranks(at, tid, ntid) || outranks(at, id, ntid)) && at.after.tid === null,
});

export const phraseChecks: PhraseChecks = {
  ...stepChecks,
  'awaits.winner': (values, { candidates, node }) =>
    (node(String(values['node'])).state as State).leader === null &&
    candidates.some((id) => node(id).up && (node(id).state as State).leader === values['node']),
  'awaits.initiators': ({ nodes }, { candidates, node }) =>
    doesCaptionListMatchNodes(
      String(nodes),
      candidates.filter((id) => node(id).up && (node(id).state as State).status === 'running'),
    ),
};
