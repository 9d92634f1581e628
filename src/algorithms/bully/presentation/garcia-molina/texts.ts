/** The texts of the Garcia-Molina variant that no other declaration holds. */
import type { Texts } from '../../../../engine/protocol';
import { commonTexts } from '../texts';

export const texts: Texts = {
  ...commonTexts,
  toWin: 'A node wins once every lower node has halted or timed out.',

  'word.isNormal': 'Working',
  'word.notNormal': 'Not working',
  'until.check': 'time until the next status check',
  'until.silence': 'time until it checks on the coordinator',
  'until.callWait': 'reply timeout',
  'until.pingWait': 'reply timeout',
  'until.coordWait': 'election timeout',
  'original.halted': 'nodes halted',
  'original.yields': 'halted by',

  'why.recovered': 'it has just started',
  'why.notNormal': 'another node is not in the NORMAL state',
  'why.lostOne': 'a node that it had halted stopped replying',
  'why.standstill': 'the election did not finish in time',
  'why.answered': 'a node with a higher ID is alive',
  'why.haltedAll': 'every lower node has halted or timed out',
  'why.allReady': 'all the halted nodes have replied to Ready',
  'why.halted': 'it was halted by a node with a higher ID',
  'why.appointed': 'the node that halted it became the coordinator',
  'why.ready': 'it has received its task',

  'column.s': 'State',
  'var.s':
    'The node’s state. NORMAL: working on its task. ELECTION: halted. REORGANIZATION: has a coordinator but no task yet. DOWN: crashed.',
  'var.c': 'The node’s coordinator. Empty while the node is halted.',
  'var.h':
    'The node that most recently halted this one. No other node will be accepted as coordinator.',
  'var.d':
    'The task assigned by the coordinator. In this simulation, it is the list of nodes that the coordinator believes are up.',
  'var.Up': 'The nodes that this node has halted as a candidate.',
  'var.calls':
    'The current stage and the nodes that remain to be called. Calls are made one at a time.',
};
