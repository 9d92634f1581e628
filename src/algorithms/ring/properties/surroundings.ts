/**
 * Checks whether the assumptions of the ring elections held during a run: the ring is intact, no
 * message is lost, and any acknowledgments arrive in time. The check uses what actually happened in
 * the run.
 */
import type { RingParams, RingState } from '../protocol/types';
import type { NodeId, NodeView, Step, Micros, WorldView } from '../../../engine/protocol';
import { cell, history } from '../../../properties/history';
import type { Rewindable } from '../../../properties/history';
import type { Assumed, Ledger, RunFacts } from '../../../properties/types';
import { began, handled, isToken, sent, stepped, takesPart } from './view';

export const ASSUMES =
  'No node crashes or pauses, and no message is lost, duplicated or late. Overlapping elections require FIFO channels.';

/** Tracks the messages and initiators of the current ring election. */
export interface Round {
  readonly memory: readonly Rewindable[];
  see(step: Step): void;
  /** True if no election message is in flight and no live node may still resend one. */
  isOver(world: WorldView): boolean;
  /** True if a node started another election before the current one was over. */
  hasOverlap(): boolean;
  /**
   * The nodes that initiated the current election, in order. Excludes nodes that joined because of
   * a message.
   */
  initiators(): readonly NodeId[];
  /** The time at which a node last started an election, or null if none has. */
  lastBeginUs(): Micros | null;
  /** The numbers of election and announcement messages sent in the current election. */
  counts(): { readonly election: number; readonly announced: number };
  /** Call this when an election is over, so that the next one is counted separately. */
  close(): void;
  /**
   * Describes an interrupted election that was still unfinished when checking began. Empty if there
   * was none.
   */
  spoilt(): string;
  /**
   * Describes the first node that started an election while an announcement was circulating. Empty
   * if none did.
   */
  behind(): string;
}

interface Counted {
  readonly election: number;
  readonly announced: number;
}

/**
 * A node that is waiting for an ACK resends its message to the next node when the ACK timeout
 * expires.
 */
function isAwaitingAck({ up, state }: NodeView): boolean {
  return up && (state as RingState).unacked.length > 0;
}

export function roundOf(candidates: readonly NodeId[]): Round {
  const afloat = history<'n', number>();
  const began_ = cell<readonly NodeId[]>([]);
  const last = history<'us', Micros>();
  const counted = cell<Counted>({ election: 0, announced: 0 });
  const spoilt = cell<string | null>(null);
  const behind = cell('');
  const overlap = cell(false);
  const note = (step: Step): void => {
    if (spoilt.now !== null) return;
    const broken = candidates.find((id) => {
      if (id === step.node && step.before !== null) return takesPart(step.before as RingState);
      const state = step.world.node(id).state as RingState | null;
      return state !== null && id !== step.node && takesPart(state);
    });
    spoilt.now =
      broken === undefined ? '' : `${broken} was still a participant in an earlier election`;
  };
  return {
    memory: [afloat, began_, last, counted, spoilt, behind, overlap],
    see: (step) => {
      note(step);
      const { kind, message: index } = step.event;
      const isEnd =
        (kind === 'deliver' || kind === 'drop') && index !== null && isToken(step.message);
      const out = step.effects.filter(
        (effect) => effect.do === 'send' && effect.sent >= 0 && isToken(effect.message),
      ).length;
      if (isEnd || out > 0) afloat.set('n', (afloat.get('n') ?? 0) + out - (isEnd ? 1 : 0));
      const seen = stepped(step);
      if (seen !== null && began(step)) {
        last.set('us', step.event.us);
        if (handled(step) === null) {
          began_.now = [...began_.now, seen.node];
          const isAnnounced = counted.now.announced > 0;
          if (isAnnounced || takesPart(seen.before)) overlap.now = true;
          if (isAnnounced && behind.now === '') {
            behind.now = `${seen.node} started an election while an announcement was circulating`;
          }
        }
      }
      const messages = sent(step);
      if (messages.length === 0) return;
      const announced = messages.filter(({ type }) => type === 'ELECTED' || type === 'COORDINATOR');
      counted.now = {
        election: counted.now.election + messages.length - announced.length,
        announced: counted.now.announced + announced.length,
      };
    },
    isOver: (world) =>
      (afloat.get('n') ?? 0) === 0 && !candidates.some((id) => isAwaitingAck(world.node(id))),
    hasOverlap: () => overlap.now,
    initiators: () => began_.now,
    lastBeginUs: () => last.get('us') ?? null,
    counts: () => counted.now,
    close: () => {
      began_.now = [];
      overlap.now = false;
      counted.now = { election: 0, announced: 0 };
    },
    spoilt: () => spoilt.now ?? '',
    behind: () => behind.now,
  };
}

function failing(ledger: Ledger, { ackWaitUs }: RingParams): string {
  if (ledger.crashes > 0) return 'a node crashed';
  if (ledger.lost > 0) return 'a message was lost';
  if (ledger.duplicated > 0) return 'a message was duplicated';
  if (ledger.cut > 0) return 'a message was dropped because a network link was down';
  if (ledger.blocked > 0) return 'a message was blocked';
  if (ledger.byHand > 0) return 'messages or timers were scheduled manually';
  if (ackWaitUs === null) return '';
  if (ledger.pauseUsMax > 0) return 'a node paused';
  if (ledger.fastestPpm !== ledger.slowestPpm) return 'clocks ran at different rates';
  // The comparison is strict to leave a small margin for clocks that all run slow.
  if (ledger.delayUsMax * 2 >= ackWaitUs)
    return 'an acknowledgment can arrive after the ACK timeout';
  return '';
}

/** Reports whether the assumptions of G2, G3 and G4 have held so far. */
export function assumedOf(
  run: RunFacts,
  ledger: Ledger,
  world: WorldView,
  { spoilt, behind }: Round,
): Assumed {
  // The ring consists of all nodes, even if only some of them are being checked.
  const ring = world.candidates;
  const down = ring.find((id) => !world.node(id).up);
  const isWhole = ring.every((a) => ring.every((b) => a === b || world.linked(a, b)));
  const params = run.params as RingParams;
  const why =
    failing(ledger, params) ||
    (down === undefined ? '' : `${down} is down, so the ring is broken`) ||
    (isWhole ? '' : 'a network link is down') ||
    (world.holding.length > 0 ? 'messages or timers are being held manually' : '') ||
    spoilt() ||
    // In the passive variant the best candidate wins, and a circulating announcement does not
    // account for a later candidate.
    (params.variant === 'passive' ? behind() : '') ||
    // An election message that overtakes the announcement is discarded as part of the previous election.
    (ledger.reordered > 0 && behind() !== '' ? `${behind()}, and messages were reordered` : '');
  return { held: why === '', why };
}
