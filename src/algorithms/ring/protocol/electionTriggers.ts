/**
 * Handlers for the events that can start a ring election: startup, restart, a suspected leader
 * failure and the election timeout. Each protocol supplies its own `startElection`.
 */
import type { InitialState } from '../../../engine/protocol';
import { adoptLeader, isElectionParticipant } from './roleTransitions';
import type { RingHandlerContext, RingNodeState } from './types';

/** A protocol's function for starting an election at this node. */
export type StartElectionFn = (s: RingNodeState, why: string, ctx: RingHandlerContext) => void;

export interface ElectionTriggerHandlers {
  onStart(s: RingNodeState, ctx: RingHandlerContext): void;
  onRestart(s: RingNodeState, ctx: RingHandlerContext): void;
  onInitialState(s: RingNodeState, initialState: InitialState, ctx: RingHandlerContext): void;
  /**
   * Runs when the node suspects its leader, because a PING timed out or the user fired the timeout
   * manually.
   */
  onSuspect(s: RingNodeState, ctx: RingHandlerContext): void;
  /** Runs when the election timeout expires before a leader is announced. */
  onNoResult(s: RingNodeState, ctx: RingHandlerContext): void;
}

function isInitiator({ params, self }: RingHandlerContext): boolean {
  const { initiators } = params;
  return initiators === 'all' || (initiators !== 'detector' && initiators.includes(self));
}

export function createElectionTriggerHandlers(
  startElection: StartElectionFn,
): ElectionTriggerHandlers {
  const onStart = (s: RingNodeState, ctx: RingHandlerContext): void => {
    if (ctx.when('ST1', isInitiator(ctx), { initiators: ctx.params.initiators })) {
      startElection(s, 'started', ctx);
      return;
    }
    ctx.rule('ST2');
    ctx.becomes('idle', 'waits');
  };
  return {
    onStart,
    // A restarted node has no state and no other way to find the leader, so it starts an election.
    onRestart: (s, ctx) => {
      ctx.rule('ST3');
      startElection(s, 'returned', ctx);
    },
    onInitialState: (s, { leader }, ctx) => {
      ctx.when('ST4', leader !== null);
      if (leader === null) {
        onStart(s, ctx);
        return;
      }
      adoptLeader(s, leader, 'seated', ctx);
    },
    onSuspect: (s, ctx) => {
      s.awaitingPong = false;
      if (ctx.when('SU2', isElectionParticipant(s), { status: s.status })) return;
      ctx.rule('SU1');
      startElection(s, 'suspects', ctx);
    },
    onNoResult: (s, ctx) => {
      if (ctx.when('SU3', isElectionParticipant(s), { status: s.status }))
        startElection(s, 'noResult', ctx);
    },
  };
}
