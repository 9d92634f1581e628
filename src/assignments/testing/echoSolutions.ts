/** Correct solutions to the echo election, and programs with one planted bug each. */
import { PROGRAM_EXAMPLES } from '../../programs/examples';
import { edit } from './editProgram';

const ECHO = PROGRAM_EXAMPLES['echo-election'];
const TO_CHILDREN = "for (const id of state.children) node.send(id, 'LEADER', { leader });";

/** The most wasteful variant that the budget allows: every probe gets a reply, and the result is flooded. */
const WITH_REPLIES = `function settle(s, node) {
  if (s.waiting.length > 0) return;
  if (s.up === null) decide(s, node, node.id);
  else node.send(s.up, 'reply', s.best);
}
function explore(s, node, best, up) {
  Object.assign(s, { best, up, waiting: node.neighbors.filter((id) => id !== up) });
  for (const id of s.waiting) node.send(id, 'probe', best);
  settle(s, node);
}
function decide(s, node, winner) {
  if (s.leader !== null) return;
  s.leader = winner;
  node.broadcast('result', winner);
}
export default {
  init: () => ({ leader: null, best: 0 }),
  onStart(s, node) { if (node.isInitiator) explore(s, node, node.id, null); },
  onMessage: {
    probe(s, node, id, from) {
      if (id > s.best) explore(s, node, id, from);
      else if (id === s.best) node.send(from, 'reply', id);
    },
    reply(s, node, id, from) {
      if (id !== s.best) return;
      s.waiting = s.waiting.filter((other) => other !== from);
      settle(s, node);
    },
    result: decide,
  },
};`;

/** Elects the right leader, but floods every node's ID. */
const FLOODING = `function learn(s, node, entry, from) {
  if (s.known.some(([id]) => id === entry[0])) return;
  s.known.push(entry);
  for (const id of node.neighbors) if (id !== from) node.send(id, 'ID', entry);
  if (s.known.length === node.all.length)
    s.leader = Math.max(...s.known.filter(([, starts]) => starts).map(([id]) => id));
}
export default {
  init: () => ({ leader: null, known: [] }),
  onStart(s, node) { if (node.isInitiator) learn(s, node, [node.id, true]); },
  onMessage: {
    ID(s, node, entry, from) {
      learn(s, node, [node.id, node.isInitiator]);
      learn(s, node, entry, from);
    },
  },
};`;

export const ECHO_SOLUTIONS: readonly (readonly [name: string, program: string])[] = [
  ['the example', ECHO],
  ['a reply to every probe, and a flooded result', WITH_REPLIES],
];

export const ECHO_BUGS: readonly (readonly [
  name: string,
  test: string,
  text: string,
  program: string,
])[] = [
  ['floods every ID', 'Message budget for one wave', 'The nodes sent', FLOODING],
  [
    'floods every ID, with three initiators',
    'Message budget for three waves',
    'The nodes sent',
    FLOODING,
  ],
  [
    'every node starts',
    'A line',
    'not an initiator',
    edit(ECHO, ['if (!node.isInitiator) return;', '']),
  ],
  [
    'an initiator declares itself the leader at once',
    'A line',
    'could have heard',
    edit(ECHO, ['if (node.neighbors.length === 0) announce', 'announce']),
  ],
  [
    'the lowest wave wins',
    'Two waves on a line',
    'highest initiator is node 10',
    edit(ECHO, ['wave > state.wave', 'wave < state.wave']),
  ],
  [
    'compares IDs as strings',
    'Two waves on a line',
    'highest initiator is node 10',
    edit(ECHO, ['wave > state.wave', 'String(wave) > String(state.wave)']),
  ],
  [
    'stays in its first wave',
    'Two waves on a line',
    'has no leader',
    edit(ECHO, [' || wave > state.wave', '']),
  ],
  [
    'keeps its count when it joins a higher wave',
    'Trees',
    'could have heard',
    edit(ECHO, ['heard: 0', 'heard: state.heard ?? 0']),
  ],
  [
    'counts the messages of lower waves',
    'A grid',
    'could have heard',
    edit(ECHO, ['if (wave === state.wave) count', 'count']),
  ],
  [
    'counts the echoes of lower waves',
    'Uneven delays',
    'could have heard',
    edit(ECHO, ['if (wave !== state.wave) return;', '']),
  ],
  [
    'adds the senders of lower echoes to a set, and floods the result',
    'A grid',
    'acted on an outdated message',
    edit(
      ECHO,
      ['heard: 0', 'heard: new Set()'],
      ['function count(state, node)', 'function count(state, node, from)'],
      ['state.heard += 1', 'state.heard.add(from)'],
      ['state.heard <', 'state.heard.size <'],
      ['state.wave) count(state, node)', 'state.wave) count(state, node, from)'],
      ['count(state, node);', 'count(state, node, from);'],
      ['if (wave !== state.wave) return;', ''],
      ['state.leader = leader;', 'if (state.leader !== null) return;\n  state.leader = leader;'],
      [TO_CHILDREN, "node.broadcast('LEADER', { leader });"],
    ),
  ],
  [
    'waits for an echo from a neighbor that is not a child',
    'A ring',
    'has no leader',
    edit(ECHO, ['if (wave === state.wave) count', 'if (from === state.parent) count']),
  ],
  [
    'forwards the wave to its parent',
    'A line',
    'could have heard',
    edit(ECHO, ['if (id !== parent) ', '']),
  ],
  [
    'tells only its own children',
    'A line',
    'has no leader',
    edit(ECHO, [TO_CHILDREN, `if (leader === node.id) ${TO_CHILDREN}`]),
  ],
  [
    'passes the result back and forth forever',
    'The election ends',
    'LEADER keeps circling',
    edit(ECHO, [
      'LEADER: announce,',
      `LEADER(state, node, message, from) {
      if (state.leader === null) announce(state, node, message);
      node.send(from, 'LEADER', message);
    },`,
    ]),
  ],
  [
    'stops waiting for echoes after a second',
    'Counterexample search',
    'named',
    edit(
      ECHO,
      ["state.role = 'candidate';", "node.setTimer('giveUp', 1000);"],
      [
        '  onMessage: {',
        `  onTimer: {
    giveUp(state, node) { if (state.parent === null) state.leader = node.id; },
  },
  onMessage: {`,
      ],
    ),
  ],
];
