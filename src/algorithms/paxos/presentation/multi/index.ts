/**
 * Presentation of Multi-Paxos: the ring of promises, the log slots and their gaps, and the current
 * ballot. Contains only data and pure functions.
 */
import type { LayerState, NodeDecoration, ServerLog, WorldView } from '../../../../engine/protocol';
import { getListItem } from '../../../../lib/collections/persistentList';
import { listVariables } from '../../../../sdk/styles';
import type { Variables } from '../../../../sdk/styles';
import type { PresentationOptions } from '../../../../sdk/types';
import type { AcceptedLog, MultiState, NumberedLogEntry } from '../../protocol/multi/types';
import type { MultiParams } from '../../protocol/types';
import { getCaptionValues } from '../rules';
import { createReplyRing, getBallotBadge, styleMessages, withBallot } from '../visuals';
import { texts } from './texts';

const MAX_VISIBLE_SLOTS = 6;

/**
 * Builds the row of log cells drawn beside a node. Each cell shows the ballot in which that slot
 * was accepted or chosen, or is null if the slot is empty.
 */
function createLogDecoration({ stable }: MultiState): NodeDecoration | null {
  const { accepted, ledger } = stable;
  const last = Math.max(accepted.length, ledger.length);
  if (last === 0) return null;
  const first = Math.max(1, last - MAX_VISIBLE_SLOTS + 1);
  const shown: (number | null)[] = [];
  for (let slot = first; slot <= last; slot++) {
    shown.push((getListItem(accepted, slot - 1) ?? getListItem(ledger, slot - 1))?.bal ?? null);
  }
  return { kind: 'log', first, cells: shown, committed: ledger.length };
}

/** A slot shows its chosen value if the node knows it, and otherwise the value it has accepted. */
function readLog(state: LayerState): ServerLog {
  const { stable, beyond, role } = state as MultiState;
  const { accepted, ledger } = stable;
  return {
    lastIndex: Math.max(accepted.length, ledger.length, beyond.at(-1)?.slot ?? 0),
    isLeader: role === 'leader',
    getEntry: (index) => {
      const chosen = getListItem(ledger, index - 1) ?? beyond.find(({ slot }) => slot === index);
      const entry = chosen ?? getListItem(accepted, index - 1);
      return entry && { term: entry.bal, isCommitted: chosen !== undefined };
    },
  };
}

function getDecorations(s: MultiState, world: WorldView): readonly NodeDecoration[] {
  const shown: NodeDecoration[] = [];
  if (s.role === 'preparing') {
    shown.push(createReplyRing(world.candidates, s.promises, s.refusals, 'paxos.promises'));
  }
  const open = s.proposals[0];
  if (s.role === 'leader' && open !== undefined) {
    shown.push(createReplyRing(world.candidates, open.from, [], 'paxos.acceptances'));
  }
  const log = createLogDecoration(s);
  if (log !== null) shown.push(log);
  return shown;
}

/** Formats each recent slot as `<slot>: <command> (ballot <b>)`. */
function formatRecentSlots(log: AcceptedLog): readonly string[] {
  const first = Math.max(1, log.length - MAX_VISIBLE_SLOTS + 1);
  return Array.from({ length: log.length - first + 1 }, (_, i) => {
    const entry = getListItem(log, first + i - 1);
    return entry
      ? `${first + i}: ${entry.command ?? 'no-op'} (ballot ${entry.bal})`
      : `${first + i}: empty`;
  });
}

function getVariables(s: MultiState): Variables {
  const { lastTried, maxBal } = s.stable;
  const accepted = formatRecentSlots(s.stable.accepted);
  const ledger = formatRecentSlots(s.stable.ledger);
  return [
    ...listVariables({ lastTried, maxBal, accepted, ledger }, { durable: true }),
    ...listVariables({
      role: s.role,
      ballot: s.ballot,
      leader: s.leader,
      promises: s.promises,
      refusals: s.refusals,
      heard: s.heard,
      reported: s.reported.map(({ slot, bal }) => `${slot} in ballot ${bal}`),
      proposals: s.proposals.map(({ slot, from }) => `${slot}: ${from.join(' ') || 'none yet'}`),
      nextSlot: s.nextSlot,
      beyond: s.beyond.map(({ slot }) => slot),
    }),
  ];
}

export const presentation: PresentationOptions = {
  roles: {
    follower: { label: 'follower (acceptor and learner)' },
    preparing: { label: 'proposer (phase 1)', glyph: 'hand' },
    leader: { label: 'distinguished leader', glyph: 'crown' },
  },
  grants: ['Promise', 'Accepted'],
  messages: {
    ...styleMessages(({ slots }) => (slots as readonly NumberedLogEntry[]).length > 0),
    Heartbeat: withBallot({ word: 'word.heartbeat', initial: 'HB' }),
    HeartbeatReply: withBallot({ word: 'word.heard', initial: 'HBR' }),
  },
  timers: {
    retry: { label: 'election timeout', until: 'until.propose' },
  },
  periods: ({ heartbeatUs, retryUs: [, maxRetryUs] }: MultiParams) => ({
    routineUs: heartbeatUs,
    detectionUs: maxRetryUs,
  }),
  electedBy: ({ began }) => (began ? null : 'why.followed'),
  badge: getBallotBadge,
  variables: getVariables,
  keyVariables: ['lastTried'],
  summaryVariables: ['maxBal', 'leader'],
  logs: { kind: 'replica', part: 'paxos', unit: 'ballot', read: readLog },
  decorations: getDecorations,
  getCaptionValues,
  texts,
};
