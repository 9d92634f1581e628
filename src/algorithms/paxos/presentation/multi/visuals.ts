/**
 * Presentation of Multi-Paxos: the ring of promises, the log slots and their gaps, and the current
 * ballot. Contains only data and pure functions.
 */
import type {
  Presentation,
  Json,
  MessageStyle,
  NodeDecoration,
  LayerState,
  ServerLog,
  WorldView,
} from '../../../../engine/protocol';
import { getListItem } from '../../../../lib/persistentList';
import { createReplyRingDecoration, createBallotMessageStyle } from '../single/visuals';
import type { MultiPaxosParams, MultiPaxosNodeState, NumberedLogEntry } from '../../protocol/types';
import { buildCaptionFunctions } from '../../../../sdk/ruleTable';
import { getPaxosCaptionValues } from '../captionValues';
import { multiPaxosRuleTable } from './rules';
import { multiPaxosEnglishTexts } from './texts';

const MAX_VISIBLE_SLOTS = 6;

const HEARTBEAT: MessageStyle = {
  word: 'word.heartbeat',
  initial: 'HB',
  shape: 'routine',
  color: 'quiet',
};
const HEARTBEAT_REPLY: MessageStyle = {
  word: 'word.heard',
  initial: 'HBR',
  shape: 'routine',
  color: 'quiet',
};

const messages: Presentation['messages'] = {
  Prepare: createBallotMessageStyle('Prepare'),
  Promise: (message) => {
    const { length } = message['slots'] as readonly NumberedLogEntry[];
    return createBallotMessageStyle(length === 0 ? 'Promise' : 'Bound')(message);
  },
  Accept: createBallotMessageStyle('Accept'),
  Accepted: createBallotMessageStyle('Accepted'),
  Nack: createBallotMessageStyle('Nack'),
  Chosen: createBallotMessageStyle('Chosen'),
  Heartbeat: ({ b }) => ({ ...HEARTBEAT, carries: Number(b) }),
  HeartbeatReply: ({ b }) => ({ ...HEARTBEAT_REPLY, carries: Number(b) }),
};

/**
 * Builds the row of log cells drawn beside a node. Each cell shows the ballot in which that slot
 * was accepted or chosen, or is null if the slot is empty.
 */
function createLogDecoration({ stable }: MultiPaxosNodeState): NodeDecoration | null {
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
  const { stable, beyond, role } = state as MultiPaxosNodeState;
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

function getDecorations(state: LayerState, world: WorldView): readonly NodeDecoration[] {
  const s = state as MultiPaxosNodeState;
  const shown: NodeDecoration[] = [];
  if (s.role === 'preparing') {
    shown.push(
      createReplyRingDecoration(world.candidates, s.promises, s.refusals, 'paxos.promises'),
    );
  }
  const open = s.proposals[0];
  if (s.role === 'leader' && open !== undefined) {
    shown.push(createReplyRingDecoration(world.candidates, open.from, [], 'paxos.acceptances'));
  }
  const log = createLogDecoration(s);
  if (log !== null) shown.push(log);
  return shown;
}

function describeVariable(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

/** Formats each recent slot as `<slot>: <command> (ballot <b>)`. */
function formatRecentSlots({
  length,
  chunks,
}: MultiPaxosNodeState['stable']['accepted']): readonly string[] {
  const list = { length, chunks };
  const first = Math.max(1, length - MAX_VISIBLE_SLOTS + 1);
  return Array.from({ length: length - first + 1 }, (_, i) => {
    const slot = getListItem(list, first + i - 1);
    return slot === null || slot === undefined
      ? `${first + i}: empty`
      : `${first + i}: ${slot.command ?? 'no-op'} (ballot ${slot.bal})`;
  });
}

function getVariables(state: LayerState): ReturnType<Presentation['variables']> {
  const s = state as MultiPaxosNodeState;
  const { lastTried, maxBal, accepted, ledger } = s.stable;
  return [
    describeVariable('lastTried', lastTried, true),
    describeVariable('maxBal', maxBal, true),
    describeVariable('accepted', formatRecentSlots(accepted), true),
    describeVariable('ledger', formatRecentSlots(ledger), true),
    describeVariable('role', s.role),
    describeVariable('ballot', s.ballot),
    describeVariable('leader', s.leader),
    describeVariable('promises', [...s.promises]),
    describeVariable('refusals', [...s.refusals]),
    describeVariable('heard', s.heard),
    describeVariable(
      'reported',
      s.reported.map(({ slot, bal }) => `${slot} in ballot ${bal}`),
    ),
    describeVariable(
      'proposals',
      s.proposals.map(({ slot, from }) => `${slot}: ${from.join(' ') || 'none yet'}`),
    ),
    describeVariable('nextSlot', s.nextSlot),
    describeVariable(
      'beyond',
      s.beyond.map(({ slot }) => slot),
    ),
  ];
}

export const multiPaxosPresentation: Presentation = {
  roles: {
    follower: { glyph: 'plain', word: 'role.follower' },
    preparing: { glyph: 'hand', word: 'role.preparing' },
    leader: { glyph: 'crown', word: 'role.leader' },
  },
  messages,
  routine: ({ type }) => type === 'Heartbeat' || type === 'HeartbeatReply',
  waits: {
    retry: { word: 'wait.retry', arc: true, detection: true, until: 'until.propose' },
    heartbeat: { word: 'wait.heartbeat', arc: false, heartbeat: true },
  },
  periods: (params) => {
    const { heartbeatUs, retryUsMax } = params as MultiPaxosParams;
    return { routineUs: heartbeatUs, detectionUs: retryUsMax };
  },
  electedBy: ({ began }) => (began ? null : 'why.followed'),
  badge: (state) => {
    const { maxBal } = (state as MultiPaxosNodeState).stable;
    return maxBal === 0 ? null : { word: 'badge.ballot', value: maxBal };
  },
  sentences: buildCaptionFunctions(multiPaxosRuleTable, getPaxosCaptionValues),
  variables: getVariables,
  keyVariables: ['lastTried'],
  summaryVariables: ['maxBal', 'leader'],
  logs: { kind: 'replica', part: 'paxos', unit: 'ballot', read: readLog },
  decorations: getDecorations,
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: ['about.differs.1', 'about.differs.2', 'about.differs.3'],
  },
  layout: 'circle',
  texts: { en: multiPaxosEnglishTexts },
};
