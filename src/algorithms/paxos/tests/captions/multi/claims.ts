/**
 * Test checks that verify the captions of Multi-Paxos against messages, node states and the ledger.
 */
import type { MultiState } from '../../../protocol/types';
import type { CaptionClaim, ClaimContext } from '../../../../../narration/testing/captionClaim';
import {
  getMajoritySize,
  getNodeSnapshot,
  getRecipients,
  hasPendingDiskWrite,
} from '../../../../../narration/testing/captionClaim';
import {
  NUMBER_PATTERN,
  NODE_PATTERN,
  NODE_OR_SELF_PATTERN,
  sharedBallotClaims,
  messageFieldEquals,
  getSender,
  isSender,
  hasSentNack,
  globalRegex,
  countSends,
} from '../single/claims';

const stateAfter = ({ step }: ClaimContext): MultiState => step?.after as MultiState;
const stateBefore = ({ step }: ClaimContext): MultiState => step?.before as MultiState;

/** Parses the slots that a caption names, such as `3` or `2 to 5`. */
function parseSlots(text: string): readonly number[] {
  const [first = 0, last = first] = text.split(' to ').map(Number);
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}

function sendsAcceptForSlots(context: ClaimContext, text: string): boolean {
  return parseSlots(text).every(
    (slot) => getRecipients(context, 'Accept', (m) => m['slot'] === slot).length > 0,
  );
}

const multiPaxosClaims: readonly CaptionClaim[] = [
  {
    words: globalRegex(`^${NODE_PATTERN} starts and waits`),
    holds: (context) => context.step?.event.kind === 'start' && countSends(context) === 0,
  },
  {
    words: globalRegex(`promised ballot: ${NUMBER_PATTERN}, chosen slots: ${NUMBER_PATTERN}`),
    holds: (context, maxBal, chosen) =>
      stateAfter(context).stable.maxBal === Number(maxBal) &&
      stateAfter(context).stable.ledger.length === Number(chosen),
  },
  {
    words: globalRegex(`^${NODE_PATTERN} starts with the log that the scenario specifies`),
    holds: (context) => context.step?.event.kind === 'start' && stateAfter(context).leader === null,
  },
  {
    words: globalRegex(
      `^The run starts with ${NODE_PATTERN} as (?:the leader in ballot (\\d+)|a follower of ${NODE_PATTERN})`,
    ),
    holds: (context, node = '', b = '', leader = '') =>
      getNodeSnapshot(context.now, node).leader === (leader || node) &&
      (b === '' || stateAfter(context).ballot === Number(b)),
  },
  {
    words: globalRegex(`has not heard from a leader\\.`),
    holds: (context) => stateBefore(context).role !== 'leader',
  },
  {
    words: globalRegex(`for slots ${NUMBER_PATTERN} and up`),
    holds: (context, first) => Number(first) === stateAfter(context).stable.ledger.length + 1,
  },
  {
    words: globalRegex('is already the leader, so it ignores the election timeout'),
    holds: (context) => stateBefore(context).role === 'leader' && countSends(context) === 0,
  },
  {
    words: globalRegex('It has no accepted values to report'),
    holds: (context) =>
      getRecipients(context, 'Promise', ({ slots }) => (slots as unknown[]).length === 0).length >
      0,
  },
  {
    words: globalRegex(`reports the values? it has accepted for (one|${NUMBER_PATTERN}) slot`),
    holds: (context, count) =>
      getRecipients(
        context,
        'Promise',
        ({ slots }) => (slots as unknown[]).length === (count === 'one' ? 1 : Number(count)),
      ).length > 0,
  },
  {
    words: globalRegex(`promised ballot ${NUMBER_PATTERN}, so ${NODE_PATTERN} is the leader`),
    holds: (context, b = '', node = '') =>
      getNodeSnapshot(context.now, node).leader === node &&
      getNodeSnapshot(context.now, node).attempt === Number(b),
  },
  {
    words: globalRegex('There is nothing to recover'),
    holds: (context) => getRecipients(context, 'Accept').length === 0,
  },
  {
    words: globalRegex(
      `It (?:re-proposes what the acceptors reported|sends Accept) for slots? (\\d+(?: to \\d+)?)`,
    ),
    holds: (context, slots = '') => sendsAcceptForSlots(context, slots),
  },
  {
    words: globalRegex(`with a no-op in slots? ([\\d, ]+)`),
    holds: (context, slots = '') =>
      slots
        .split(', ')
        .every(
          (slot) =>
            getRecipients(
              context,
              'Accept',
              (m) => m['slot'] === Number(slot) && m['command'] === null,
            ).length > 0,
        ),
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} steps down .* reports ballot ${NUMBER_PATTERN}, which is higher than its own ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, node = '', maxBal = '', b = '') =>
      Number(maxBal) > Number(b) &&
      stateBefore(context).role === 'leader' &&
      getNodeSnapshot(context.now, node).leader !== node,
  },
  {
    words: globalRegex(`^The leader, n\\d+, assigns the request to slot ${NUMBER_PATTERN}`),
    holds: (context, slot = '') =>
      stateAfter(context).role === 'leader' && sendsAcceptForSlots(context, slot),
  },
  {
    words: globalRegex('is not the leader, so it rejects the request'),
    holds: (context) => stateBefore(context).role !== 'leader' && countSends(context) === 0,
  },
  {
    words: globalRegex(`rejects the request\\. It believes that ${NODE_PATTERN} is the leader`),
    holds: (context, leader) => stateBefore(context).leader === leader,
  },
  {
    words: globalRegex(`accepts .* for slot ${NUMBER_PATTERN} in ballot ${NUMBER_PATTERN}`),
    holds: (context, slot = '', b = '') =>
      messageFieldEquals(context, 'slot', slot) &&
      messageFieldEquals(context, 'b', b) &&
      Number(b) >= stateBefore(context).stable.maxBal,
  },
  {
    words: globalRegex(`accepts .* and sends Accepted to ${NODE_OR_SELF_PATTERN}\\.`),
    holds: (context, whom = '') =>
      isSender(context, whom) && getRecipients(context, 'Accepted').join() === getSender(context),
  },
  {
    words: globalRegex('writes the value to disk before replying'),
    holds: (context) => hasPendingDiskWrite(context) && countSends(context) === 0,
  },
  {
    words: globalRegex(
      `(?:rejects|ignores) the Accept for slot ${NUMBER_PATTERN} in ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, slot = '', b = '') =>
      messageFieldEquals(context, 'slot', slot) && messageFieldEquals(context, 'b', b),
  },
  {
    words: globalRegex(
      `in ballot ${NUMBER_PATTERN} with a Nack because it has already promised ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, b = '', maxBal = '') => hasSentNack(context, b, maxBal),
  },
  {
    words: globalRegex(
      `has ${NUMBER_PATTERN} of the ${NUMBER_PATTERN} acceptances it needs for slot ${NUMBER_PATTERN}`,
    ),
    holds: (context, yes, needed, slot) =>
      getMajoritySize(context) === Number(needed) &&
      stateAfter(context).proposals.find((one) => one.slot === Number(slot))?.from.length ===
        Number(yes),
  },
  {
    words: globalRegex(`^A majority has accepted .* for slot ${NUMBER_PATTERN}`),
    holds: (context, slot) =>
      stateBefore(context).proposals.some((one) => one.slot === Number(slot)) &&
      !stateAfter(context).proposals.some((one) => one.slot === Number(slot)),
  },
  {
    words: globalRegex(`${NODE_PATTERN} sends Chosen to the other nodes\\.$`),
    holds: (context) => getRecipients(context, 'Chosen').length === context.ids.length - 1,
  },
  {
    words: globalRegex(`ignores a late Accepted message for slot ${NUMBER_PATTERN}`),
    holds: (context, slot = '') =>
      messageFieldEquals(context, 'slot', slot) && countSends(context) === 0,
  },
  {
    words: globalRegex(
      `learns that .* was chosen for slot ${NUMBER_PATTERN}\\. Its ledger (?:has a gap and )?is complete (only )?up to slot ${NUMBER_PATTERN}`,
    ),
    holds: (context, slot = '', only, chosen) =>
      messageFieldEquals(context, 'slot', slot) &&
      stateAfter(context).stable.ledger.length === Number(chosen) &&
      (only !== '') === Number(chosen) < Number(slot),
  },
  {
    words: globalRegex(`already knows the value chosen for slot ${NUMBER_PATTERN}`),
    holds: (context, slot = '') =>
      messageFieldEquals(context, 'slot', slot) && countSends(context) === 0,
  },
  {
    words: globalRegex('sends a Heartbeat to the other nodes'),
    holds: (context) => getRecipients(context, 'Heartbeat').length === context.ids.length - 1,
  },
  {
    words: globalRegex(`resends Accept for pending slots? (\\d+(?: to \\d+)?)`),
    holds: (context, slots = '') => {
      const [first = 0] = parseSlots(slots);
      return getRecipients(context, 'Accept', ({ slot }) => slot === first).length > 0;
    },
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN} receives a Heartbeat for ballot ${NUMBER_PATTERN} and recognizes ${NODE_PATTERN} as the leader`,
    ),
    holds: (context, node = '', b = '', leader) =>
      getNodeSnapshot(context.now, node).leader === leader && messageFieldEquals(context, 'b', b),
  },
  {
    words: globalRegex(
      `(?:rejects|ignores) the Heartbeat from ${NODE_PATTERN} in ballot ${NUMBER_PATTERN}`,
    ),
    holds: (context, whom, b = '') =>
      getSender(context) === whom && messageFieldEquals(context, 'b', b),
  },
  {
    words: globalRegex(`learns from a HeartbeatReply that ${NODE_PATTERN}’s ledger is up to date`),
    holds: (context, whom) => getSender(context) === whom && countSends(context) === 0,
  },
  {
    words: globalRegex(
      `^${NODE_PATTERN}’s ledger is complete only up to slot ${NUMBER_PATTERN}, so ${NODE_PATTERN} sends Chosen`,
    ),
    holds: (context, whom, chosen = '') =>
      getSender(context) === whom &&
      messageFieldEquals(context, 'chosen', chosen) &&
      getRecipients(context, 'Chosen').join() === whom,
  },
  {
    words: globalRegex(`is no longer the leader in ballot ${NUMBER_PATTERN}`),
    holds: (context, b = '') => messageFieldEquals(context, 'b', b) && countSends(context) === 0,
  },
];

export const claims: readonly CaptionClaim[] = [...sharedBallotClaims, ...multiPaxosClaims];
