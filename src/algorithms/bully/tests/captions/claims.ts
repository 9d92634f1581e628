/**
 * Checks that each statement in a Bully caption matches the run's actual messages, node IDs and
 * timeouts.
 */
import type { State } from '../../protocol/types';
import type {
  CaptionStatementCheck,
  CaptionCheckContext,
} from '../../../../narration/testing/captionClaimHelpers';
import {
  NODE_LIST_PATTERN,
  believesItIsLeader,
  doesCaptionListMatchNodes,
  getNodeSnapshot,
  getMessageRecipients,
} from '../../../../narration/testing/captionClaimHelpers';
import { garciaMolinaCaptionClaims } from './garciaMolinaClaims';

const N = String.raw`(n\d+)`;
const L = `(${NODE_LIST_PATTERN})`;
const globalRegex = (source: string): RegExp => new RegExp(source, 'g');

const self = ({ step }: CaptionCheckContext): string => step?.node ?? '';
const before = ({ step }: CaptionCheckContext): State => step?.before as State;
const after = ({ step }: CaptionCheckContext): State => step?.after as State;
const from = ({ step }: CaptionCheckContext): string => step?.from ?? '';
const getHigherNodes = ({ ids, rank }: CaptionCheckContext, id: string): readonly string[] =>
  ids.filter((other) => rank(other) > rank(id));

/** Returns true if the expired timer ran for at least `ms` on the node's own clock. */
function waitedAtLeast({ record }: CaptionCheckContext, ms: number): boolean {
  if (record.clockWasSet || record.waitedUs === null) return true;
  return record.waitedUs >= ms * 1000 - 1;
}

/** Returns true if the expired timer ran for the stated `ms` on the node's own clock. */
function waitedExactly({ record }: CaptionCheckContext, ms: number): boolean {
  if (record.clockWasSet || record.waitedUs === null) return true;
  return Math.abs(record.waitedUs / 1000 - ms) <= 0.051;
}

const electionClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(`^${N} reaches its deadline`),
    holds: ({ step }, node) =>
      step?.event.kind === 'timer' &&
      step.node === node &&
      step.effects.some((effect) => effect.do === 'setTimer' && effect.us === 0),
  },
  {
    words: globalRegex(`sends ELECTION to every (?:node with a higher ID|higher node) \\(${L}\\)`),
    holds: (context, list = '') =>
      doesCaptionListMatchNodes(list, getHigherNodes(context, self(context))) &&
      doesCaptionListMatchNodes(list, getMessageRecipients(context, 'ELECTION')),
  },
  {
    words: globalRegex(`sends ELECTION to ${L}`),
    holds: (context, list = '') =>
      doesCaptionListMatchNodes(list, getMessageRecipients(context, 'ELECTION')),
  },
  {
    words: globalRegex('waits (\\d+(?:\\.\\d+)?) ms for an OK'),
    holds: ({ step }, ms) =>
      (step?.effects ?? []).some(
        (effect) =>
          effect.do === 'setTimer' &&
          effect.name === 'okWait' &&
          Math.abs(effect.us - Number(ms) * 1000) < 1,
      ),
  },
  {
    words: globalRegex('waits (\\d+(?:\\.\\d+)?) ms for a COORDINATOR message'),
    holds: ({ step }, ms) =>
      (step?.effects ?? []).some(
        (effect) =>
          effect.do === 'setTimer' &&
          effect.name === 'coordWait' &&
          Math.abs(effect.us - Number(ms) * 1000) < 1,
      ),
  },
  {
    words: globalRegex(`^${N} (?:starts up|restarts) and sends ELECTION`),
    holds: (context, node = '') => getNodeSnapshot(context.now, node).leader === null,
  },
  {
    words: globalRegex('is already holding (?:an election|one)'),
    holds: (context) => ['electing', 'waiting'].includes(before(context).status),
  },
  {
    words: globalRegex(`^${N} receives OK from ${N}, which has a higher ID`),
    holds: (context, low = '', high = '') =>
      context.rank(high) > context.rank(low) &&
      from(context) === high &&
      context.step?.message?.type === 'OK' &&
      after(context).status === 'waiting',
  },
  {
    words: globalRegex(`^${N} receives another OK, from ${N}, and keeps waiting`),
    holds: (context, _node, high) => from(context) === high && before(context).status === 'waiting',
  },
  {
    words: globalRegex(`^${N} replies OK to ${N}`),
    holds: (context, node, whom = '') =>
      self(context) === node && getMessageRecipients(context, 'OK').includes(whom),
  },
  {
    words: globalRegex(`^${N} is already the coordinator, so it replies to ${N} with COORDINATOR`),
    holds: (context, node = '', whom = '') =>
      believesItIsLeader(context.now, node) &&
      getMessageRecipients(context, 'COORDINATOR').includes(whom),
  },
  {
    words: globalRegex('does not start an election'),
    holds: (context) => getMessageRecipients(context, 'ELECTION').length === 0,
  },
];

const coordinatorClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(
      'declares itself coordinator|(?:so it|skips the election and) sends COORDINATOR',
    ),
    holds: (context) => believesItIsLeader(context.now, self(context)),
  },
  {
    words: globalRegex(`sends COORDINATOR to ${L}\\.`),
    holds: (context, list = '') =>
      doesCaptionListMatchNodes(list, getMessageRecipients(context, 'COORDINATOR')),
  },
  {
    words: globalRegex('has the highest ID'),
    holds: (context) => getHigherNodes(context, self(context)).length === 0,
  },
  {
    words: globalRegex('There is no node with a lower ID to notify'),
    holds: (context) => getHigherNodes(context, self(context)).length === context.ids.length - 1,
  },
  { words: globalRegex('is the only node'), holds: ({ ids }) => ids.length === 1 },
  {
    words: globalRegex('receives no OK within (\\d+(?:\\.\\d+)?) ms'),
    holds: (context, ms) =>
      before(context).status === 'electing' && waitedExactly(context, Number(ms)),
  },
  {
    words: globalRegex(`received an OK but no COORDINATOR message within (\\d+(?:\\.\\d+)?) ms`),
    holds: (context, ms) =>
      before(context).status === 'waiting' && waitedExactly(context, Number(ms)),
  },
  {
    words: globalRegex(`^${N} times out early while waiting`),
    holds: ({ step }) => step?.byHand === true,
  },
  {
    words: globalRegex(`^${N} suspects ${N}, the only node with a higher ID`),
    holds: (context, low = '', high = '') =>
      doesCaptionListMatchNodes(high, getHigherNodes(context, low)),
  },
  {
    words: globalRegex(
      `The OK from ${N} arrives (\\d+(?:\\.\\d+)?) ms (?:after|too late\\. Both) ${N}`,
    ),
    holds: (context, sender, _late, node = '') =>
      from(context) === sender && believesItIsLeader(context.now, node),
  },
  {
    words: globalRegex(`Both ${N} and ${N} have declared themselves`),
    holds: ({ now }, a = '', b = '') => believesItIsLeader(now, a) && believesItIsLeader(now, b),
  },
  {
    words: globalRegex(`^${N} ignores the OK from ${N}, because it already has a coordinator`),
    holds: (context, node = '', sender) =>
      from(context) === sender && getNodeSnapshot(context.now, node).leader !== null,
  },
  {
    words: globalRegex(`^${N} rejects ${N} as coordinator`),
    holds: (context, high = '', low = '') =>
      from(context) === low && context.rank(high) > context.rank(low),
  },
];

const followerClaims: readonly CaptionStatementCheck[] = [
  {
    words: globalRegex(
      `^${N} (?:accepts ${N} as coordinator|receives COORDINATOR from ${N}, which it already follows|switches from n\\d+ to ${N})`,
    ),
    holds: (context, node = '', a = '', b = '', c = '') =>
      getNodeSnapshot(context.now, node).leader === (a || b || c),
  },
  {
    words: globalRegex(`^${N} switches from ${N} to`),
    holds: (context, node = '', old) => getNodeSnapshot(context.was, node).leader === old,
  },
  {
    words: globalRegex(`because ${N} (?:sent COORDINATOR and )?has a higher ID than ${N}`),
    holds: (context, high = '', low = '') => context.rank(high) > context.rank(low),
  },
  {
    words: globalRegex(
      `^${N} receives COORDINATOR from ${N}, which has a higher ID, and steps down`,
    ),
    holds: (context, node = '', whom = '') =>
      believesItIsLeader(context.was, node) && getNodeSnapshot(context.now, node).leader === whom,
  },
  {
    words: globalRegex(`^${N} is already (?:the coordinator|following ${N}) when`),
    holds: (context, node = '', leader = '') =>
      getNodeSnapshot(context.now, node).leader === (leader === '' ? node : leader),
  },
  {
    words: globalRegex(`^${N} sends PING to its coordinator, ${N}`),
    holds: (context, node = '', leader = '') =>
      getNodeSnapshot(context.now, node).leader === leader &&
      getMessageRecipients(context, 'PING').includes(leader),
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
  {
    words: globalRegex(`^${N} gets no PONG from ${N} within (\\d+(?:\\.\\d+)?) ms`),
    holds: (context, node = '', leader, ms) =>
      getNodeSnapshot(context.was, node).leader === leader && waitedAtLeast(context, Number(ms)),
  },
  {
    words: globalRegex(`^${N} knows no coordinator`),
    holds: (context, node = '') => getNodeSnapshot(context.was, node).leader === null,
  },
  {
    words: globalRegex(`^${N} suspects that ${N} has crashed`),
    holds: (context, node = '', leader) => getNodeSnapshot(context.was, node).leader === leader,
  },
  {
    words: globalRegex(`^${N} (?:gives up its role as|.* and remains the) coordinator`),
    holds: (context, node = '') => believesItIsLeader(context.was, node),
  },
  {
    words: globalRegex(`because ${N} has just been announced`),
    holds: (context, leader) => getNodeSnapshot(context.now, self(context)).leader === leader,
  },
  {
    words: globalRegex('it has just announced itself'),
    holds: (context) => believesItIsLeader(context.now, self(context)),
  },
];

export const claims: readonly CaptionStatementCheck[] = [
  ...electionClaims,
  ...coordinatorClaims,
  ...followerClaims,
  ...garciaMolinaCaptionClaims,
];
