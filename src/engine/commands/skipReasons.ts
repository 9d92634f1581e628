/**
 * All reasons why a command can have no effect, each with a short form for summaries and a full
 * template for its caption.
 */
export const COMMAND_SKIP_REASONS = {
  noLeader: {
    brief: 'there is no leader',
    sentence: 'The action had no effect because there is no {{leaderWord}}.',
  },
  noTarget: {
    brief: 'no node or live link matches the target',
    sentence: 'The action had no effect because no node or live link matches its target.',
  },
  noCrashed: {
    brief: 'no crashed node is still down',
    sentence: 'The action targets the most recently crashed node, but no node is down.',
  },
  alreadyDown: {
    brief: 'the node is already down',
    sentence: 'The crash had no effect because the node is already down.',
  },
  notDown: {
    brief: 'the node is already up',
    sentence: 'The restart had no effect because the node is already up.',
  },
  down: {
    brief: 'the node is down',
    sentence: 'The action had no effect because the node is down.',
  },
  paused: {
    brief: 'the node is paused',
    sentence: 'The action had no effect because the node is paused.',
  },
  notPaused: {
    brief: 'the node is not paused',
    sentence: 'The node cannot be resumed because it is not paused.',
  },
  nothingCut: {
    brief: 'none of those links is down',
    sentence: 'There are no links to restore because none of them is down.',
  },
  noEdge: {
    brief: 'the nodes are not neighbors',
    sentence: 'The action had no effect because the nodes are not neighbors.',
  },
  nothingBlocked: {
    brief: 'those messages are not blocked',
    sentence: 'The action had no effect because those messages are not blocked.',
  },
  noRequests: {
    brief: 'the algorithm does not accept client requests',
    sentence: 'The request was ignored because this algorithm does not accept client requests.',
  },
  noTimer: {
    brief: 'the algorithm has no such timer',
    sentence: 'The action had no effect because this algorithm has no such timer.',
  },
  timerNotSet: {
    brief: 'the timer is not set',
    sentence: 'The action had no effect because the timer is not set.',
  },
  noAction: {
    brief: 'the algorithm has no such action',
    sentence: 'The action was ignored because this algorithm does not support it.',
  },
  noVariable: {
    brief: 'the disk has no variable with that name',
    sentence: 'The disk was not wiped because it does not contain the variable to keep.',
  },
  tooFewGroups: {
    brief: 'all nodes are in the same group',
    sentence: 'The network was not partitioned because all nodes are in the same group.',
  },
  notInFlight: {
    brief: 'no such message is in flight',
    sentence: 'The action had no effect because the message is not in flight.',
  },
  otherType: {
    brief: 'the message has a different type',
    sentence: 'The action had no effect because the message is not of the specified type.',
  },
  alreadyCopied: {
    brief: 'the message has already been duplicated',
    sentence: 'The action had no effect because the message has already been duplicated.',
  },
  waiting: {
    brief: 'the message has already arrived and is queued',
    sentence: 'The action had no effect because the message has already arrived and is queued.',
  },
  notPending: {
    brief: 'no such event is pending',
    sentence: 'The action had no effect because the selected event is not pending.',
  },
  notHolding: {
    brief: 'no events are on hold',
    sentence: 'There is nothing to release because no events are on hold.',
  },
  noDetectionOff: {
    brief: 'there is no failure detection to turn on',
    sentence: 'Failure detection is already on, or this algorithm has none.',
  },
  notLeader: {
    brief: 'it is not the leader',
    sentence: 'The node rejected the request because it is not the {{leaderWord}}.',
  },
  notServing: {
    brief: 'the leader is not serving requests yet',
    sentence:
      'The {{leaderWord}} rejected the request because it is still synchronizing its followers.',
  },
  unknownNode: {
    brief: 'one of the specified nodes does not exist',
    sentence: 'The action was rejected because it refers to a node that does not exist.',
  },
  noChange: {
    brief: 'nothing would change',
    sentence: 'The action was rejected because it would not change anything.',
  },
  noVotersLeft: {
    brief: 'no voters would remain',
    sentence: 'The membership change was rejected because no voters would remain.',
  },
  changePending: {
    brief: 'an earlier membership change is still in progress',
    sentence: 'The membership change was rejected because an earlier one is still in progress.',
  },
  learnerBehind: {
    brief: 'the learner has not caught up',
    sentence: 'The promotion was rejected because the learner has not caught up.',
  },
  transferPending: {
    brief: 'a leadership transfer is in progress',
    sentence:
      'The {{leaderWord}} rejected the request because a leadership transfer is in progress.',
  },
  noTransferee: {
    brief: 'the target is not another voter or is about to lose its vote',
    sentence:
      'The leadership transfer was rejected because its target is not another voter or is about to lose its vote.',
  },
  nothingHeld: {
    brief: 'the node has no lock, lease or place in the queue',
    sentence: 'The action was rejected because the node has no lock, lease or place in the queue.',
  },
  nothingStored: {
    brief: 'there is nothing to delete',
    sentence: 'The action was rejected because there is nothing to delete.',
  },
  noServerLeads: {
    brief: 'the server has no leader to write through',
    sentence: 'The action was rejected because the server has no {{leaderWord}} to write through.',
  },
  noSession: {
    brief: 'the node has no active session',
    sentence: 'The action was rejected because the node has no active session.',
  },
  awaitingReply: {
    brief: 'the node is waiting for the reply to an earlier request',
    sentence:
      'The action was rejected because the node is waiting for the reply to an earlier request.',
  },
  crashedFirst: {
    brief: 'the node crashed before handling the request',
    sentence: 'The node crashed before it handled the request.',
  },
  needsRestart: {
    brief: 'this parameter can change only while the node is down',
    sentence: 'The parameter was not changed, because it can change only while the node is down.',
  },
  unsupportedTarget: {
    brief: 'this action cannot be limited to the specified nodes',
    sentence: 'The action was skipped because it cannot be limited to the specified nodes.',
  },
} as const satisfies {
  readonly [reason: string]: { readonly brief: string; readonly sentence: string };
};

export type CommandSkipReason = keyof typeof COMMAND_SKIP_REASONS;
