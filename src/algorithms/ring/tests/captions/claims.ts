/**
 * Checks that each statement in a ring election caption matches the run's actual IDs, messages and
 * timeouts.
 */
import type { Params, State } from '../../protocol/types';
import type { AnyMessage } from '../../../../engine/protocol';
import type {
  CaptionStatementCheck,
  CaptionCheckContext,
} from '../../../../narration/testing/captionClaimHelpers';
import {
  believesItIsLeader,
  getNodeSnapshot,
  getMessageRecipients,
} from '../../../../narration/testing/captionClaimHelpers';

const N = String.raw`(n\d+)`;
const ID = String.raw`(\d+)`;
const MS = String.raw`(\d+(?:\.\d+)?) ms`;
const BETTER = '(higher|lower)';
const globalRegex = (source: string): RegExp => new RegExp(source, 'g');

const TOKENS = ['ELECTION', 'ELECTED', 'COORDINATOR', 'PROBE', 'REPLY'];

const self = ({ step }: CaptionCheckContext): string => step?.node ?? '';
const from = ({ step }: CaptionCheckContext): string => step?.from ?? '';
const params = ({ step }: CaptionCheckContext): Params => step?.params as Params;
const before = ({ step }: CaptionCheckContext): State => step?.before as State;
const after = ({ step }: CaptionCheckContext): State => step?.after as State;
const ownId = (context: CaptionCheckContext): number => context.rank(self(context));
const receivedMessage = ({ step }: CaptionCheckContext): AnyMessage | null => step?.message ?? null;

function carriesId(context: CaptionCheckContext, id: string): boolean {
  return receivedMessage(context)?.['id'] === Number(id);
}

function outranks(context: CaptionCheckContext, a: string | number, b: string | number): boolean {
  const difference = Number(a) - Number(b);
  return params(context).winner === 'max' ? difference > 0 : difference < 0;
}

/**
 * True if ID `a` beats ID `b`, and the caption's comparison `word` matches whether the highest or
 * the lowest ID wins.
 */
function isBetter(context: CaptionCheckContext, a: string, word: string, b: string): boolean {
  return word === getComparison(context) && outranks(context, a, b);
}

function getComparison(context: CaptionCheckContext): string {
  return params(context).winner === 'max' ? 'higher' : 'lower';
}

/** Returns true if the step sends any of the circulating election messages to this node. */
function forwardsTo(context: CaptionCheckContext, to: string): boolean {
  return TOKENS.some((type) => getMessageRecipients(context, type).includes(to));
}

function isParticipant({ status }: State): boolean {
  return status === 'running' || status === 'outbid';
}

const startClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(`^${N} (starts|restarts)`),
    holds: (context, node, how) =>
      self(context) === node &&
      context.step?.event.kind === (how === 'starts' ? 'start' : 'restart'),
  },
  {
    words: globalRegex(`initiates (?:an|a new) election|as an initiator`),
    holds: (context) =>
      receivedMessage(context) === null &&
      after(context).status === 'running' &&
      !believesItIsLeader(context.now, self(context)),
  },
  {
    words: globalRegex(`sends ELECTION\\(${ID}\\) to its successor, ${N}`),
    holds: (context, id, to = '') =>
      ownId(context) === Number(id) &&
      getMessageRecipients(context, 'ELECTION', (message) => message['id'] === Number(id)).includes(
        to,
      ),
  },
  {
    words: globalRegex(`sends ELECTION to ${N}, with only itself on the list`),
    holds: (context, to = '') =>
      getMessageRecipients(
        context,
        'ELECTION',
        ({ list }) => String(list) === self(context),
      ).includes(to),
  },
  {
    words: globalRegex(`sends PROBE\\(${ID}\\) to both of its neighbors`),
    holds: (context, id) =>
      ownId(context) === Number(id) &&
      getMessageRecipients(context, 'PROBE', (message) => message['hopsLeft'] === 1).length ===
        Math.min(2, Math.max(1, context.ids.length - 1)),
  },
  {
    words: globalRegex(`^${N} gets no PONG from ${N} in time`),
    holds: (context, node = '', leader) =>
      getNodeSnapshot(context.was, node).leader === leader &&
      context.step?.event.timer?.name === 'pingWait',
  },
  {
    words: globalRegex(`^${N} suspects that ${N} has crashed`),
    holds: (context, node = '', leader) => getNodeSnapshot(context.was, node).leader === leader,
  },
  {
    words: globalRegex('times out waiting for a result'),
    holds: (context) => getNodeSnapshot(context.was, self(context)).leader === null,
  },
  {
    words: globalRegex('is not an initiator, so it waits'),
    holds: (context) => !TOKENS.some((type) => getMessageRecipients(context, type).length > 0),
  },
  {
    words: globalRegex('is already a participant'),
    holds: (context) => isParticipant(before(context)),
  },
  {
    words: globalRegex(`^${N} is already (?:the coordinator|following ${N}) when`),
    holds: (context, node = '', leader = '') =>
      getNodeSnapshot(context.now, node).leader === (leader || node),
  },
];

const deliveryClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(`^${N} ignores an ACK from ${N} that it is no longer waiting for`),
    holds: (context, _node, whom) =>
      from(context) === whom &&
      receivedMessage(context)?.type === 'ACK' &&
      after(context).unacked.length === before(context).unacked.length,
  },
  {
    words: globalRegex(
      `^${N} receives an ACK from ${N} for (ELECTION|the list started by|the election result)[( ]?(\\w*)`,
    ),
    holds: (context, _node, whom, what, which) => {
      const left = after(context).unacked.map(({ token }) => JSON.stringify(token));
      const reached = before(context).unacked.find(
        ({ token }) => !left.includes(JSON.stringify(token)),
      );
      const token = reached?.token as { readonly [field: string]: unknown } | undefined;
      const isResult = token?.['type'] !== 'ELECTION';
      const named = what === 'ELECTION' ? token?.['id'] : token?.['initiator'];
      return (
        receivedMessage(context)?.type === 'ACK' &&
        from(context) === whom &&
        reached?.to === whom &&
        (what === 'the election result' ? isResult : !isResult && String(named) === which)
      );
    },
  },
  {
    words: globalRegex(`gets no ACK from ${N} within ${MS} and .* sends the message to ${N}`),
    holds: (context, silent = '', ms, to = '') =>
      before(context).unacked.some((one) => one.to === silent) &&
      Math.round(Number(ms) * 1000) === params(context).ackWaitUs &&
      forwardsTo(context, to),
  },
  {
    words: globalRegex(`discards a duplicate message from ${N}`),
    holds: (context, whom) =>
      from(context) === whom &&
      before(context).seen.includes(
        `${String(receivedMessage(context)?.['origin'])}/${String(receivedMessage(context)?.['number'])}`,
      ),
  },
  {
    words: globalRegex(`^${N} gets no ACK from any other node`),
    holds: (context, node = '') => believesItIsLeader(context.now, node),
  },
  {
    words: globalRegex(`^${N} replies to ${N} with PONG`),
    holds: (context, _node, whom = '') => getMessageRecipients(context, 'PONG').includes(whom),
  },
  {
    words: globalRegex(`^${N} ignores the PING from ${N}, because it now follows ${N}`),
    holds: (context, node = '', whom, leader) =>
      from(context) === whom &&
      getNodeSnapshot(context.now, node).leader === leader &&
      getMessageRecipients(context, 'PONG').length === 0,
  },
  {
    words: globalRegex(`^${N} receives PONG from its coordinator, ${N}`),
    holds: (context, node = '', leader) => getNodeSnapshot(context.now, node).leader === leader,
  },
  {
    words: globalRegex(`^${N} ignores a late PONG from ${N}`),
    holds: (context, _node, whom) => from(context) === whom,
  },
];

/** Checks for the captions about comparing IDs and forwarding messages. */
const comparisonClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(`^${N} forwards .* because ID ${ID} is ${BETTER} than its own ID, ${ID}`),
    holds: (context, node = '', other = '', word = '', id = '') =>
      context.rank(node) === Number(id) &&
      carriesId(context, other) &&
      isBetter(context, other, word, id),
  },
  {
    words: globalRegex(`forwards ID ${ID} to ${N}, because that ID is ${BETTER} than its own`),
    holds: (context, other = '', to = '', word = '') =>
      carriesId(context, other) &&
      getMessageRecipients(context, 'ELECTION', ({ id }) => id === Number(other)).includes(to) &&
      isBetter(context, other, word, String(ownId(context))),
  },
  {
    words: globalRegex(
      `replaces ID ${ID} with its own, which is ${BETTER}, and sends ELECTION\\(${ID}\\)`,
    ),
    holds: (context, other = '', word = '', id = '') =>
      !isParticipant(before(context)) &&
      ownId(context) === Number(id) &&
      carriesId(context, other) &&
      isBetter(context, id, word, other),
  },
  {
    words: globalRegex(`discards ID ${ID}, because its own ID is ${BETTER}`),
    holds: (context, other = '', word = '') =>
      carriesId(context, other) && isBetter(context, String(ownId(context)), word, other),
  },
  {
    words: globalRegex(`at ${N}\\. Since ID ${ID} is ${BETTER} than ID ${ID}`),
    holds: (context, node = '', other = '', word = '', id = '') =>
      context.rank(node) === Number(id) &&
      carriesId(context, other) &&
      isBetter(context, other, word, id),
  },
  {
    words: globalRegex('joins the election\\. It'),
    holds: (context) => !isParticipant(before(context)) && after(context).status === 'running',
  },
  {
    words: globalRegex(`^${N} discards .* It is already the coordinator`),
    holds: (context, node = '') =>
      believesItIsLeader(context.was, node) && believesItIsLeader(context.now, node),
  },
  {
    words: globalRegex(
      `^${N} receives its own ID back in \\w+\\(${ID}\\), so it becomes the coordinator`,
    ),
    holds: (context, node = '', id = '') =>
      context.rank(node) === Number(id) &&
      carriesId(context, id) &&
      believesItIsLeader(context.now, node),
  },
  {
    words: globalRegex(`is not a candidate, so it forwards ELECTION\\(${ID}\\)`),
    holds: (context, id = '') => carriesId(context, id) && after(context).status !== 'running',
  },
  {
    words: globalRegex(`(?:sends|forwards) (?:it|the REPLY(?: for n\\d+)?) to ${N}`),
    holds: (context, to = '') => forwardsTo(context, to),
  },
  {
    words: globalRegex(`(?:sends|forwards) (${TOKENS.join('|')})(?:\\(${ID}\\))? to ${N}`),
    holds: (context, type = '', id = '', to = '') =>
      getMessageRecipients(
        context,
        type,
        (message) => id === '' || message['id'] === Number(id),
      ).includes(to),
  },
  {
    words: globalRegex(`^${N} learns that (?:it|${N}) is the coordinator`),
    holds: (context, node = '', leader) =>
      getNodeSnapshot(context.now, node).leader === (leader || node),
  },
  {
    words: globalRegex(`^The (?:ELECTED|COORDINATOR) message returns to ${N}`),
    holds: (context, node) => {
      const message = receivedMessage(context);
      const maker = message?.['initiator'] ?? message?.['by'];
      return maker === undefined ? message?.['id'] === ownId(context) : maker === node;
    },
  },
];

const listClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(`does not yet know that ${N} is down`),
    holds: (context, next = '') =>
      !getNodeSnapshot(context.now, next).up && forwardsTo(context, next),
  },
  {
    words: globalRegex(`^${N} adds itself to the list started by ${N}`),
    holds: (context, node = '', initiator) =>
      receivedMessage(context)?.['initiator'] === initiator &&
      getMessageRecipients(
        context,
        'ELECTION',
        ({ list }) => (list as readonly string[]).at(-1) === node,
      ).length === 1,
  },
  {
    words: globalRegex(`^The list .* returns to ${N}, and ${N} has the (highest|lowest) ID on it`),
    holds: (context, node = '', leader = '', end) => {
      const list = (receivedMessage(context)?.['list'] ?? []) as readonly string[];
      const isBest = list.every(
        (id) => id === leader || outranks(context, context.rank(leader), context.rank(id)),
      );
      const isWinningEnd = (end === 'highest') === (params(context).winner === 'max');
      return isBest && isWinningEnd && getNodeSnapshot(context.now, node).leader === leader;
    },
  },
  {
    words: globalRegex(`^${N} is already on the list, so .* skipped its initiator, ${N}`),
    holds: (context, node = '', initiator) =>
      receivedMessage(context)?.['initiator'] === initiator &&
      (receivedMessage(context)!['list'] as readonly string[]).includes(node),
  },
];

const phaseClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(`reaches its hop limit at ${N}\\. .* REPLY is sent back toward ${N}`),
    holds: (context, node, whom = '') =>
      self(context) === node &&
      Number(receivedMessage(context)?.['hopsLeft']) <= 1 &&
      getMessageRecipients(context, 'REPLY', ({ id }) => id === context.rank(whom)).includes(
        from(context),
      ),
  },
  {
    words: globalRegex(`forwards the REPLY (?:for ${N}|to ${N}, which sent the PROBE)`),
    holds: (context, whom = '', next = '') =>
      carriesId(context, String(context.rank(whom || next))),
  },
  {
    words: globalRegex('from one direction and is waiting for the other'),
    holds: (context) => after(context).answered.length === 1,
  },
  {
    words: globalRegex(`doubles the distance and sends PROBE ${ID} hops each way`),
    holds: (context, hops = '') =>
      after(context).phase === before(context).phase + 1 &&
      getMessageRecipients(context, 'PROBE', ({ hopsLeft }) => hopsLeft === Number(hops)).length >
        0,
  },
  {
    words: globalRegex('message, which it was not expecting'),
    holds: (context) => !TOKENS.some((type) => getMessageRecipients(context, type).length > 0),
  },
  {
    words: globalRegex(
      `whose temporary ID is ${ID}, receives ELECTION\\(${ID}\\) from the previous candidate`,
    ),
    holds: (context, id = '', other = '') =>
      after(context).tid === Number(id) &&
      carriesId(context, other) &&
      after(context).ntid === Number(other),
  },
  {
    words: globalRegex(`^ID ${ID} (is|is not) ${BETTER} than both ${ID} and ${ID}`),
    holds: (context, first = '', how, word, id = '', second = '') =>
      word === getComparison(context) &&
      before(context).ntid === Number(first) &&
      before(context).tid === Number(id) &&
      carriesId(context, second) &&
      (how === 'is') !== (outranks(context, id, first) || outranks(context, second, first)),
  },
  {
    words: globalRegex(
      `so ${N} (?:adopts it as its temporary ID and sends ELECTION\\(${ID}\\)|drops out)`,
    ),
    holds: (context, _node, id = '') =>
      after(context).tid === (id === '' ? null : Number(id)) &&
      (after(context).status === 'running') === (id !== ''),
  },
  {
    words: globalRegex(
      `^${N} receives its temporary ID back in ELECTION\\(${ID}\\), so ${N} has won`,
    ),
    holds: (context, node = '', id = '', leader = '') =>
      carriesId(context, id) &&
      context.rank(leader) === Number(id) &&
      getNodeSnapshot(context.now, node).leader === leader,
  },
];

export const claims: readonly CaptionStatementCheck[] = [
  ...startClaims,
  ...deliveryClaims,
  ...comparisonClaims,
  ...listClaims,
  ...phaseClaims,
];

export { phraseChecks } from './phraseChecks';
