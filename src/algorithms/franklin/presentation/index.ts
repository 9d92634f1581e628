/** How Franklin's algorithm is described and drawn. */
import type { About, PresentationOptions } from '../../../sdk/types';
import type { Params, State } from '../protocol/types';

export const about: About = {
  assumptions: [
    'The nodes form a ring with links in both directions, and have unique IDs. They need not know the size of the ring.',
    'No node crashes and no message is lost. Messages may take any time and arrive in any order.',
  ],
  differences: [
    'Books call a phase an election round. In Conclave, a round is one message delay.',
    'The formulas leave out the n ELECTED messages with which the winner announces itself. Franklin’s worst case, 2n⌊log₂ n⌋ + 3n, includes them.',
    'A restarted node begins again in phase 1. The algorithm itself does not consider restarts.',
  ],
};

export const presentation: PresentationOptions<State, Params> = {
  layout: 'ring',
  ring: { bothWays: () => true },
  roles: { candidate: { label: 'active' }, passive: { glyph: 'waiting' } },
  messages: {
    ELECTION: ({ id }) => ({ initial: 'E', carries: Number(id) }),
    ELECTED: ({ leader }) => ({
      initial: 'L',
      shape: 'announce',
      color: 'lead',
      carries: String(leader),
    }),
  },
  variables: ({ leader, phase, received }) => [
    { name: 'leader', value: leader, durable: false },
    { name: 'phase', value: phase, durable: false },
    { name: 'received', value: received.map(({ id }) => id), durable: false },
  ],
  keyVariables: ['phase'],
  decorations: ({ role, phase }, world, node) => {
    const id = world.node(node).priority;
    const isName = String(id) === node;
    return [
      { kind: 'token', value: id, label: 'legend.id', isName },
      ...(role === 'candidate' ? [{ kind: 'count', word: 'phase', value: phase } as const] : []),
    ];
  },
  stops: { first: ['FR3', 'FR7', 'FR8', 'FR9'], each: ['FR6'] },
  roundClauses: {
    FR1: 'round.starts',
    FR3: 'round.forwards',
    FR4: { text: 'round.receives', isMinor: true },
    FR6: 'round.stays',
    FR7: 'round.dropsOut',
    FR8: 'round.wins',
  },
  texts: {
    phase: 'phase',
    'column.phase': 'Phase',
    'legend.id': 'node ID',
    'legend.id.name': 'ID',
    'mark.ringStep': 'link, used in both directions',
    'word.ELECTION': 'ID',
    'word.ELECTED': 'Leader is',
    'elected.default': 'it was the last active node',
    toWin: 'An active node wins when it receives its own ID from both sides.',
    'round.starts_one': 'sends its ID both ways',
    'round.starts_other': 'send their IDs both ways',
    'round.forwards_one': 'forwards ID {{id}}',
    'round.forwards_other': 'forward ID {{id}}',
    'round.receives_one': 'receives ID {{id}} and waits for the other side',
    'round.receives_other': 'receive ID {{id}} and wait for the other side',
    'round.stays_one': 'stays active and starts phase {{next}}',
    'round.stays_other': 'stay active and start phase {{next}}',
    'round.dropsOut_one': 'becomes passive',
    'round.dropsOut_other': 'become passive',
    'round.wins_one': 'has its own ID from both sides and becomes the leader',
    'round.wins_other': 'have their own IDs from both sides and become leaders',
  },
};
