/**
 * Why a command did nothing: the one list of reasons, each in few words for summaries, and as the sentence that
 * the page tells.
 */
export const MISSED = {
  noLeader: {
    brief: 'nobody leads',
    sentence: 'A command meant the leader, but nobody leads: nothing was done.',
  },
  noTarget: {
    brief: 'no node to do it to',
    sentence: 'A command found no node that it could mean: nothing was done.',
  },
  noCrashed: {
    brief: 'no crashed node is down',
    sentence: 'A command meant the node that crashed last, but none is down.',
  },
  alreadyDown: {
    brief: 'it is down already',
    sentence: 'A command was to crash a node that is down already.',
  },
  notDown: {
    brief: 'it is up already',
    sentence: 'A command was to restart a node that is up already.',
  },
  down: {
    brief: 'it is down',
    sentence: 'A command meant a node that is down: nothing was done.',
  },
  paused: {
    brief: 'it is paused',
    sentence: 'A command meant a node that is paused: nothing was done.',
  },
  notPaused: {
    brief: 'it is not paused',
    sentence: 'A command was to end the pause of a node that is not paused.',
  },
  nothingCut: {
    brief: 'no such link is cut',
    sentence: 'A command was to join links, but none of them is cut.',
  },
  nothingBlocked: {
    brief: 'nothing of the kind is blocked',
    sentence: 'A command was to let messages through that nothing stops.',
  },
  noRequests: {
    brief: 'the algorithm takes no requests',
    sentence: 'A client asked, but this algorithm takes no requests.',
  },
  noTimer: {
    brief: 'the algorithm has no such timer',
    sentence: 'A command was to end a timer that this algorithm does not have.',
  },
  noAction: {
    brief: 'the algorithm has no such action',
    sentence: 'A node was to be told something that this algorithm does not know.',
  },
  noVariable: {
    brief: 'its disk holds nothing of that name',
    sentence: 'A disk was to lose all but a variable that it does not hold: nothing was done.',
  },
  tooFewGroups: {
    brief: 'all nodes are in one group',
    sentence: 'A command was to split the network, but all nodes were in one group.',
  },
  notInFlight: {
    brief: 'no such message is on its way',
    sentence: 'A command meant a message that is not on its way: nothing was done.',
  },
  otherType: {
    brief: 'the message of that name is of another type',
    sentence: 'The message that a command meant is of another type: nothing was done.',
  },
  alreadyCopied: {
    brief: 'the message has a copy or is one',
    sentence: 'A message was to get a copy, but it has one or is one.',
  },
  waiting: {
    brief: 'the message has arrived and waits',
    sentence: 'A command meant a message that has arrived and waits: nothing was done.',
  },
  notPending: {
    brief: 'no such thing is about to happen',
    sentence: 'What was chosen is not about to happen: nothing was done.',
  },
  notHolding: {
    brief: 'nothing is held back',
    sentence: 'Something was to be chosen or let go, but nothing is held back.',
  },
  notLeader: {
    brief: 'it is not the leader',
    sentence: 'The node refused the request, because it is not the leader.',
  },
  notServing: {
    brief: 'the leader is not serving requests yet',
    sentence: 'The leader refused the request, because it is still synchronizing its followers.',
  },
  unknownNode: {
    brief: 'a node in its arguments does not exist',
    sentence: 'The action was refused, because its arguments name a node that does not exist.',
  },
  noChange: {
    brief: 'it would change nothing',
    sentence: 'The action was refused, because it would change nothing.',
  },
  noVotersLeft: {
    brief: 'it would leave no voter',
    sentence: 'The membership change was refused, because it would leave no voter.',
  },
  changePending: {
    brief: 'an earlier membership change is still in progress',
    sentence: 'The membership change was refused, because an earlier one is still in progress.',
  },
  learnerBehind: {
    brief: 'the learner has not caught up',
    sentence: 'The promotion was refused, because the learner has not caught up.',
  },
  transferPending: {
    brief: 'a leadership transfer is in progress',
    sentence: 'The leader refused the request, because a leadership transfer is in progress.',
  },
  noTransferee: {
    brief: 'the target is not another voter, or is losing its vote',
    sentence:
      'The leadership transfer was refused, because its target is not another voter, or is about to lose its vote.',
  },
  nothingHeld: {
    brief: 'it holds no lock, lease or place in the queue',
    sentence:
      'The action was refused, because the node holds no lock, lease or place in the queue.',
  },
  noSession: {
    brief: 'it has no active session',
    sentence: 'The action was refused, because the node has no active session.',
  },
  awaitingReply: {
    brief: 'it is waiting for the reply to an earlier request',
    sentence:
      'The action was refused, because the node is waiting for the reply to an earlier request.',
  },
  crashedFirst: {
    brief: 'it crashed before handling the request',
    sentence: 'The node crashed before it handled the request.',
  },
  unsupportedTarget: {
    brief: 'this command cannot be limited to nodes in that way',
    sentence: 'A command was skipped, because it cannot be limited to the nodes that it names.',
  },
} as const satisfies {
  readonly [reason: string]: { readonly brief: string; readonly sentence: string };
};

export type Missed = keyof typeof MISSED;
