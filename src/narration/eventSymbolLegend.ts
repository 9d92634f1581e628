/** Legend text for each event symbol on the leader bar. Loaded together with the legend. */
import type { EventSymbol } from './key-events/keyEvent';

export const EVENT_SYMBOL_LEGEND: Readonly<Record<EventSymbol, string>> = {
  violation: 'two leaders or a property violation',
  crash: 'a node crashed',
  partition: 'network links were cut',
  fault: 'another fault (pause, blocked messages, disk wipe)',
  election: 'an election or a new round started',
  leader: 'a leader was established',
  lost: 'a leader lost leadership',
  repair: 'a fault was repaired',
  other: 'another action or event',
};
