/**
 * Test checks that verify the captions of Multi-Paxos against messages, node states and the ledger.
 */
import type { MultiState } from '../../../protocol/types';
import type { Claim, Court } from '../../../../../narration/testing/claim';
import { majority, nodeIn, sentTo, writes } from '../../../../../narration/testing/claim';
import { B, N, WHOM, ballots, carries, from, isSender, refused, rx, sends } from '../single/claims';

const log = ({ step }: Court): MultiState => step?.after as MultiState;
const logBefore = ({ step }: Court): MultiState => step?.before as MultiState;

/** Parses the slots that a caption names, such as `3` or `2 to 5`. */
function slotsOf(words: string): readonly number[] {
  const [first = 0, last = first] = words.split(' to ').map(Number);
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}

function asksFor(court: Court, words: string): boolean {
  return slotsOf(words).every(
    (slot) => sentTo(court, 'Accept', (m) => m['slot'] === slot).length > 0,
  );
}

const multi: readonly Claim[] = [
  {
    words: rx(`^${N} starts and waits`),
    holds: (court) => court.step?.event.kind === 'start' && sends(court) === 0,
  },
  {
    words: rx(`promised ballot: ${B}, chosen slots: ${B}`),
    holds: (court, maxBal, chosen) =>
      log(court).stable.maxBal === Number(maxBal) &&
      log(court).stable.ledger.length === Number(chosen),
  },
  {
    words: rx(`^${N} starts with the log that the scenario specifies`),
    holds: (court) => court.step?.event.kind === 'start' && log(court).leader === null,
  },
  {
    words: rx(`^The run starts with ${N} as (?:the leader in ballot (\\d+)|a follower of ${N})`),
    holds: (court, node = '', b = '', leader = '') =>
      nodeIn(court.now, node).leader === (leader || node) &&
      (b === '' || log(court).ballot === Number(b)),
  },
  {
    words: rx(`has not heard from a leader\\.`),
    holds: (court) => logBefore(court).role !== 'leader',
  },
  {
    words: rx(`for slots ${B} and up`),
    holds: (court, first) => Number(first) === log(court).stable.ledger.length + 1,
  },
  {
    words: rx('is already the leader, so it ignores the election timeout'),
    holds: (court) => logBefore(court).role === 'leader' && sends(court) === 0,
  },
  {
    words: rx('It has no accepted values to report'),
    holds: (court) =>
      sentTo(court, 'Promise', ({ slots }) => (slots as unknown[]).length === 0).length > 0,
  },
  {
    words: rx(`reports the values? it has accepted for (one|${B}) slot`),
    holds: (court, count) =>
      sentTo(
        court,
        'Promise',
        ({ slots }) => (slots as unknown[]).length === (count === 'one' ? 1 : Number(count)),
      ).length > 0,
  },
  {
    words: rx(`promised ballot ${B}, so ${N} is the leader`),
    holds: (court, b = '', node = '') =>
      nodeIn(court.now, node).leader === node && nodeIn(court.now, node).attempt === Number(b),
  },
  {
    words: rx('There is nothing to recover'),
    holds: (court) => sentTo(court, 'Accept').length === 0,
  },
  {
    words: rx(
      `It (?:re-proposes what the acceptors reported|sends Accept) for slots? (\\d+(?: to \\d+)?)`,
    ),
    holds: (court, slots = '') => asksFor(court, slots),
  },
  {
    words: rx(`with a no-op in slots? ([\\d, ]+)`),
    holds: (court, slots = '') =>
      slots
        .split(', ')
        .every(
          (slot) =>
            sentTo(court, 'Accept', (m) => m['slot'] === Number(slot) && m['command'] === null)
              .length > 0,
        ),
  },
  {
    words: rx(`^${N} steps down .* reports ballot ${B}, which is higher than its own ballot ${B}`),
    holds: (court, node = '', maxBal = '', b = '') =>
      Number(maxBal) > Number(b) &&
      logBefore(court).role === 'leader' &&
      nodeIn(court.now, node).leader !== node,
  },
  {
    words: rx(`^The leader, n\\d+, assigns the request to slot ${B}`),
    holds: (court, slot = '') => log(court).role === 'leader' && asksFor(court, slot),
  },
  {
    words: rx('is not the leader, so it rejects the request'),
    holds: (court) => logBefore(court).role !== 'leader' && sends(court) === 0,
  },
  {
    words: rx(`rejects the request\\. It believes that ${N} is the leader`),
    holds: (court, leader) => logBefore(court).leader === leader,
  },
  {
    words: rx(`accepts .* for slot ${B} in ballot ${B}`),
    holds: (court, slot = '', b = '') =>
      carries(court, 'slot', slot) &&
      carries(court, 'b', b) &&
      Number(b) >= logBefore(court).stable.maxBal,
  },
  {
    words: rx(`accepts .* and sends Accepted to ${WHOM}\\.`),
    holds: (court, whom = '') =>
      isSender(court, whom) && sentTo(court, 'Accepted').join() === from(court),
  },
  {
    words: rx('writes the value to disk before replying'),
    holds: (court) => writes(court) && sends(court) === 0,
  },
  {
    words: rx(`(?:rejects|ignores) the Accept for slot ${B} in ballot ${B}`),
    holds: (court, slot = '', b = '') => carries(court, 'slot', slot) && carries(court, 'b', b),
  },
  {
    words: rx(`in ballot ${B} with a Nack because it has already promised ballot ${B}`),
    holds: (court, b = '', maxBal = '') => refused(court, b, maxBal),
  },
  {
    words: rx(`has ${B} of the ${B} acceptances it needs for slot ${B}`),
    holds: (court, yes, needed, slot) =>
      majority(court) === Number(needed) &&
      log(court).proposals.find((one) => one.slot === Number(slot))?.from.length === Number(yes),
  },
  {
    words: rx(`^A majority has accepted .* for slot ${B}`),
    holds: (court, slot) =>
      logBefore(court).proposals.some((one) => one.slot === Number(slot)) &&
      !log(court).proposals.some((one) => one.slot === Number(slot)),
  },
  {
    words: rx(`${N} sends Chosen to the other nodes\\.$`),
    holds: (court) => sentTo(court, 'Chosen').length === court.ids.length - 1,
  },
  {
    words: rx(`ignores a late Accepted message for slot ${B}`),
    holds: (court, slot = '') => carries(court, 'slot', slot) && sends(court) === 0,
  },
  {
    words: rx(
      `learns that .* was chosen for slot ${B}\\. Its ledger (?:has a gap and )?is complete (only )?up to slot ${B}`,
    ),
    holds: (court, slot = '', only, chosen) =>
      carries(court, 'slot', slot) &&
      log(court).stable.ledger.length === Number(chosen) &&
      (only !== '') === Number(chosen) < Number(slot),
  },
  {
    words: rx(`already knows the value chosen for slot ${B}`),
    holds: (court, slot = '') => carries(court, 'slot', slot) && sends(court) === 0,
  },
  {
    words: rx('sends a Heartbeat to the other nodes'),
    holds: (court) => sentTo(court, 'Heartbeat').length === court.ids.length - 1,
  },
  {
    words: rx(`resends Accept for pending slots? (\\d+(?: to \\d+)?)`),
    holds: (court, slots = '') => {
      const [first = 0] = slotsOf(slots);
      return sentTo(court, 'Accept', ({ slot }) => slot === first).length > 0;
    },
  },
  {
    words: rx(`^${N} receives a Heartbeat for ballot ${B} and recognizes ${N} as the leader`),
    holds: (court, node = '', b = '', leader) =>
      nodeIn(court.now, node).leader === leader && carries(court, 'b', b),
  },
  {
    words: rx(`(?:rejects|ignores) the Heartbeat from ${N} in ballot ${B}`),
    holds: (court, whom, b = '') => from(court) === whom && carries(court, 'b', b),
  },
  {
    words: rx(`learns from a HeartbeatReply that ${N}’s ledger is up to date`),
    holds: (court, whom) => from(court) === whom && sends(court) === 0,
  },
  {
    words: rx(`^${N}’s ledger is complete only up to slot ${B}, so ${N} sends Chosen`),
    holds: (court, whom, chosen = '') =>
      from(court) === whom &&
      carries(court, 'chosen', chosen) &&
      sentTo(court, 'Chosen').join() === whom,
  },
  {
    words: rx(`is no longer the leader in ballot ${B}`),
    holds: (court, b = '') => carries(court, 'b', b) && sends(court) === 0,
  },
];

export const claims: readonly Claim[] = [...ballots, ...multi];
