/**
 * Bully as numbered pseudocode, in the order in which things happen; `i` is the node itself. Handlers
 * cite these ids; the conditions of each rule with their values are in `guards.ts`.
 */
import type { NodeId, RuleText, Step } from '../../../engine/protocol';

const TEXTBOOK = 'Coulouris et al., elections, bully algorithm';
const PAPER = 'Garcia-Molina 1982';

const START = 'On start or restart';
const DETECT = 'Failure detection';
const ELECT = 'Starting an election';
const ASKED = 'On ELECTION from j';
const ANSWERED = 'On OK';
const SILENCE = 'When okWait expires';
const NO_NEWS = 'When coordWait expires';
const NEWS = 'On COORDINATOR from j';

/** Everyone above the node that stepped, in list order. */
export function higher(step: Step): readonly NodeId[] {
  const { node, world } = step;
  if (node === null) return [];
  const own = world.node(node).priority;
  return world.candidates.filter((other) => world.node(other).priority > own);
}

export const rules: readonly RuleText[] = [
  {
    id: 'ST1',
    source: TEXTBOOK,
    group: START,
    lines: ['if i has the highest ID:', '  leader := i', '  send COORDINATOR to all other nodes'],
  },
  {
    id: 'ST2',
    source: TEXTBOOK,
    group: START,
    lines: ['else: leader := none; start an election'],
  },
  {
    id: 'ST3',
    source: 'Scenario setup',
    group: START,
    lines: ['if the scenario sets an initial leader: adopt it and send nothing'],
  },
  {
    id: 'PI1',
    source: 'Failure detector (not part of the algorithm)',
    group: DETECT,
    lines: [
      'every pingEvery ms, if i is a follower:',
      '  send PING to leader',
      '  start pingWait unless it is already running',
    ],
  },
  {
    id: 'PI2',
    source: 'Failure detector (not part of the algorithm)',
    group: DETECT,
    lines: ['on PING, unless i follows another node: reply PONG'],
  },
  {
    id: 'PI3',
    source: 'Failure detector (not part of the algorithm)',
    group: DETECT,
    lines: ['on PING, if i follows another node: do not reply'],
  },
  {
    id: 'PO1',
    source: 'Failure detector (not part of the algorithm)',
    group: DETECT,
    lines: ['on PONG from leader: cancel pingWait'],
  },
  {
    id: 'PO2',
    source: 'Failure detector (not part of the algorithm)',
    group: DETECT,
    lines: ['on any other PONG: ignore it'],
  },
  {
    id: 'SU1',
    source: TEXTBOOK,
    group: DETECT,
    lines: ['when pingWait expires: start an election'],
  },
  {
    id: 'SU2',
    source: `${TEXTBOOK}, best case (parameter: shortcut)`,
    group: DETECT,
    lines: ['  if only the suspected leader has a higher ID: win immediately'],
  },
  {
    id: 'EL1',
    source: TEXTBOOK,
    group: ELECT,
    lines: ['if status is ELECTING or WAITING: do nothing (election in progress)'],
  },
  {
    id: 'EL2',
    source: `${TEXTBOOK}; ${PAPER}`,
    group: ELECT,
    lines: [
      'else: status := ELECTING; leader := none',
      '  send ELECTION to every node with a higher ID',
      '  start okWait',
    ],
  },
  {
    id: 'EL3',
    source: TEXTBOOK,
    group: ELECT,
    lines: ['  if i has the highest ID: win immediately'],
  },
  {
    id: 'ER1',
    source: TEXTBOOK,
    group: ASKED,
    lines: ['reply OK', 'start an election'],
  },
  {
    id: 'ER2',
    source: 'Common optimization (parameter: incumbent)',
    group: ASKED,
    lines: ['alternatively, if i is the leader: reply COORDINATOR'],
  },
  {
    id: 'ER3',
    source: 'Added by Conclave to keep late ELECTION messages from triggering new elections',
    group: ASKED,
    lines: ['or, if i announced or accepted a leader within the last okWait: only reply OK'],
  },
  {
    id: 'OK1',
    source: TEXTBOOK,
    group: ANSWERED,
    lines: ['if status is ELECTING:', '  cancel okWait', '  status := WAITING; start coordWait'],
  },
  {
    id: 'OK2',
    source: TEXTBOOK,
    group: ANSWERED,
    lines: ['else: ignore the OK (it is redundant or late)'],
  },
  {
    id: 'DL1',
    source: `${TEXTBOOK}: the timeout T is an upper bound, so a reply may take exactly T`,
    group: 'When any timeout is reached',
    lines: ['handle the messages that arrive at this instant, then time out'],
  },
  {
    id: 'WN1',
    source: TEXTBOOK,
    group: SILENCE,
    lines: [
      'win: leader := i; status := NORMAL',
      '  send COORDINATOR to every node with a lower ID',
      '  (or to all nodes, if announceTo = all)',
    ],
  },
  {
    id: 'CW1',
    source: TEXTBOOK,
    group: NO_NEWS,
    lines: ['status := NORMAL; start a new election'],
  },
  {
    id: 'CO1',
    source: TEXTBOOK,
    group: NEWS,
    lines: ['if j has a higher ID than i:', '  leader := j; status := NORMAL; cancel all timers'],
  },
  {
    id: 'CO2',
    source: `${TEXTBOOK}; this rule gives the algorithm its name`,
    group: NEWS,
    lines: ['if j has a lower ID than i: start an election'],
  },
];
