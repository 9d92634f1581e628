/** The panel beside the servers: the latest writes and reads, in the order in which they ended. */
import type {
  HistoryRow,
  SidePanel,
  SidePanels,
  TranslatablePhrase,
} from '../../../engine/protocol';
import { takeItems } from '../../../lib/collections/linkedList';
import type { History, HistoryEntry } from './history';
import { EMPTY_HISTORY, recordOperation } from './history';

const ROWS = 4;

const phrase = (name: string, values: TranslatablePhrase['values'] = {}): TranslatablePhrase => ({
  key: `register.panel.${name}`,
  values,
});

function buildRow(entry: HistoryEntry, isPinned: boolean): HistoryRow {
  const { event, us, user, kind, value, server, crown, isStale } = entry;
  return {
    id: String(event),
    name: phrase(kind, { user }),
    note: phrase('at', { ms: Math.round(us / 1000) }),
    owner: server,
    value: String(value ?? '–'),
    status: isStale ? 'alarm' : 'waiting',
    ...(isStale && { warning: phrase('stale') }),
    // Not struck through, because such a write may still have taken effect.
    ...(server === null && { warning: phrase('timeout') }),
    ...(crown !== null && (isPinned || crown === 'stale') && { crown }),
    ...(isPinned && {
      tie: { legend: 'register.mark.served' },
    }),
  };
}

function buildPanel({ entries, pinned, newest, staleReads }: History): SidePanel {
  const recent = takeItems(entries, ROWS - pinned.length, (one) => !pinned.includes(one));
  return {
    nodes: [],
    title: phrase('title'),
    details: [phrase('newest', { newest })],
    card: {
      title: phrase('operation'),
      columns: { owner: phrase('server'), value: phrase('value') },
      rows: [...pinned, ...recent]
        .sort((a, b) => a.event - b.event)
        .map((entry) => buildRow(entry, pinned.includes(entry))),
      whenEmpty: phrase('empty'),
      ...(staleReads > 0 && { alarm: phrase(staleReads > 1 ? 'alarms' : 'alarm') }),
    },
  };
}

export const panels: SidePanels<History> = {
  emptyJournal: EMPTY_HISTORY,
  record: recordOperation,
  list: (history) => [buildPanel(history)],
};
