/**
 * Presentation of Multi-Paxos: the ring of promises, the log slots and their gaps, and the current
 * ballot. Contains only data and pure functions.
 */
import type {
  Face,
  Json,
  MessageFace,
  Ornament,
  PartState,
  WorldView,
} from '../../../../engine/protocol';
import { at } from '../../../../lib/list';
import { answers, withBallot } from '../single/visuals';
import type { MultiParams, MultiState, NumberedSlot } from '../../protocol/types';
import { sentencesOf } from '../../../../sdk/ruleTable';
import { getCommonValues } from '../sentenceValues';
import { multiTable } from './rules';
import { en } from './texts';

const CELLS = 6;

const HEARTBEAT: MessageFace = {
  word: 'word.heartbeat',
  initial: 'HB',
  shape: 'routine',
  colour: 'quiet',
};
const HEARD: MessageFace = {
  word: 'word.heard',
  initial: 'HBR',
  shape: 'routine',
  colour: 'quiet',
};

const messages: Face['messages'] = {
  Prepare: withBallot('Prepare'),
  Promise: (message) => {
    const { length } = message['slots'] as readonly NumberedSlot[];
    return withBallot(length === 0 ? 'Promise' : 'Bound')(message);
  },
  Accept: withBallot('Accept'),
  Accepted: withBallot('Accepted'),
  Nack: withBallot('Nack'),
  Chosen: withBallot('Chosen'),
  Heartbeat: ({ b }) => ({ ...HEARTBEAT, carries: Number(b) }),
  HeartbeatReply: ({ b }) => ({ ...HEARD, carries: Number(b) }),
};

/** Shows the ballot in which each recent slot was accepted or chosen. An empty slot is null. */
function cells({ stable }: MultiState): Ornament | null {
  const { accepted, ledger } = stable;
  const last = Math.max(accepted.length, ledger.length);
  if (last === 0) return null;
  const first = Math.max(1, last - CELLS + 1);
  const shown: (number | null)[] = [];
  for (let slot = first; slot <= last; slot++) {
    shown.push((at(accepted, slot - 1) ?? at(ledger, slot - 1))?.bal ?? null);
  }
  return { kind: 'log', first, cells: shown, committed: ledger.length };
}

function ornaments(state: PartState, world: WorldView): readonly Ornament[] {
  const s = state as MultiState;
  const shown: Ornament[] = [];
  if (s.role === 'preparing') {
    shown.push(answers(world.candidates, s.promises, s.refusals, 'paxos.promises'));
  }
  const open = s.proposals[0];
  if (s.role === 'leader' && open !== undefined) {
    shown.push(answers(world.candidates, open.from, [], 'paxos.acceptances'));
  }
  const log = cells(s);
  if (log !== null) shown.push(log);
  return shown;
}

function one(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `var.${name}` };
}

/** Formats each recent slot as `<slot>: <command> (ballot <b>)`. */
function told({ length, chunks }: MultiState['stable']['accepted']): readonly string[] {
  const list = { length, chunks };
  const first = Math.max(1, length - CELLS + 1);
  return Array.from({ length: length - first + 1 }, (_, i) => {
    const slot = at(list, first + i - 1);
    return slot === null || slot === undefined
      ? `${first + i}: empty`
      : `${first + i}: ${slot.command ?? 'no-op'} (ballot ${slot.bal})`;
  });
}

function variables(state: PartState): ReturnType<Face['variables']> {
  const s = state as MultiState;
  const { lastTried, maxBal, accepted, ledger } = s.stable;
  return [
    one('lastTried', lastTried, true),
    one('maxBal', maxBal, true),
    one('accepted', told(accepted), true),
    one('ledger', told(ledger), true),
    one('role', s.role),
    one('ballot', s.ballot),
    one('leader', s.leader),
    one('promises', [...s.promises]),
    one('refusals', [...s.refusals]),
    one('heard', s.heard),
    one(
      'reported',
      s.reported.map(({ slot, bal }) => `${slot} in ballot ${bal}`),
    ),
    one(
      'proposals',
      s.proposals.map(({ slot, from }) => `${slot}: ${from.join(' ') || 'none yet'}`),
    ),
    one('nextSlot', s.nextSlot),
    one(
      'beyond',
      s.beyond.map(({ slot }) => slot),
    ),
  ];
}

export const multiFace: Face = {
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
    const { heartbeatUs, retryUsMax } = params as MultiParams;
    return { routineUs: heartbeatUs, detectionUs: retryUsMax };
  },
  electedBy: ({ began }) => (began ? null : 'why.followed'),
  badge: (state) => {
    const { maxBal } = (state as MultiState).stable;
    return maxBal === 0 ? null : { word: 'badge.ballot', value: maxBal };
  },
  sentences: sentencesOf(multiTable, getCommonValues),
  variables,
  ornaments,
  about: {
    assumes: ['about.assumes.1', 'about.assumes.2'],
    differs: ['about.differs.1', 'about.differs.2', 'about.differs.3'],
  },
  layout: 'circle',
  texts: { en },
};
