/** Extracts claims from the text alternative, the Node panel, the Overview and the clock. */
import { parseFirstDisplayedTimeMs } from '../parseDisplayedTime';
import type { UiClaim } from './uiClaimTypes';
import { parseNodeDescriptionClaims } from './parseNodeDescriptionClaims';
import type { PageSnapshot } from './capturePageSnapshot';
import { readStatusClaim } from './readLeaderBarClaims';

/** The sentences about the graph that may follow a node's description. They are not checked. */
const GRAPH_SENTENCES = /\.( (Neighbors|Parent in the spanning tree|Children): [^.]+\.)+$/;

export function readNodeStateListClaims({ twin }: PageSnapshot): readonly UiClaim[] {
  const by = 'text twin';
  const parsed = twin.map((line) => /^(\w+): (.*)$/.exec(line.replace(GRAPH_SENTENCES, '')));
  return [
    { by, on: 'nodes', ids: parsed.map((match) => match?.[1] ?? '') },
    ...parsed.flatMap((match, index): readonly UiClaim[] => {
      const [, node, words] = match ?? [];
      if (node === undefined || words === undefined) {
        return [{ by, on: 'unreadable', text: twin[index] ?? '' }];
      }
      return parseNodeDescriptionClaims(by, node, words);
    }),
  ];
}

/**
 * Parses a summary such as `At 812.4 ms, after event 209. The run is paused. Leader: n3.` and the
 * list of messages in flight.
 */
export function readRunSummaryClaims({ twinNow, twinMessages }: PageSnapshot): readonly UiClaim[] {
  const by = 'text twin';
  const [, time = '', count] =
    /^At ((?:\d+ min )?\S+ \w+), after event ([\d,]+)\./.exec(twinNow) ?? [];
  const ms = parseFirstDisplayedTimeMs(time);
  if (ms === null || count === undefined) return [{ by, on: 'unreadable', text: twinNow }];
  const status = twinNow.replace(/\.$/, '').split('. ').slice(2);
  return [
    { by, on: 'instant', ms, within: 0.051 },
    { by, on: 'events', count: parseNumber(count) },
    readStatusClaim(by, status),
    ...readMessageList(twinMessages),
  ];
}

/**
 * Parses lines such as `RequestVote from n3 to n1 (2 times)`. Routine messages may appear only as a
 * count.
 */
function readMessageList(lines: readonly string[]): readonly UiClaim[] {
  const by = 'text twin';
  // Add up the counts of identical messages, which are listed on two lines if some of them are on
  // hold.
  const counts = new Map<string, { from: string; to: string; word: string; count: number }>();
  let more = 0;
  for (const line of lines) {
    const [, word, from, to, times = '1'] =
      /^(.*) from (\w+) to (\w+)(?:, on hold)?(?: \((\d+) times\))?$/.exec(line) ?? [];
    const number = /^(?:and )?(\d+) (?:more|background message)/.exec(line)?.[1];
    if (word !== undefined && from !== undefined && to !== undefined) {
      const key = `${word} ${from} ${to}`;
      const known = counts.get(key) ?? { from, to, word, count: 0 };
      counts.set(key, { ...known, count: known.count + Number(times) });
    } else if (number !== undefined) more += Number(number);
    else if (!line.startsWith('No message')) return [{ by, on: 'unreadable', text: line }];
  }
  const entries = [...counts.values()];
  const all = entries.reduce((sum, { count }) => sum + count, more);
  const isTruncated = lines.some((line) => line.endsWith(' more'));
  const claims: UiClaim[] = [{ by, on: 'count', of: all }];
  return isTruncated
    ? claims
    : [...claims, ...entries.map((one): UiClaim => ({ by, on: 'sending', ...one }))];
}

const parseNumber = (text: string): number => Number(text.replaceAll(',', ''));

export function readNodePanelClaims({ panel }: PageSnapshot): readonly UiClaim[] {
  if (panel === null) return [];
  const by = 'panel';
  const { node, words, rows, timers, lines } = panel;
  const claims: UiClaim[] = [
    ...parseNodeDescriptionClaims(by, node, words),
    { by, on: 'timers', node, count: timers },
  ];
  for (const { name, value } of rows) claims.push({ by, on: 'variable', node, name, is: value });
  const inbox = lines
    .map((line) => /^(\d+) items? (?:is|are) queued:/.exec(line)?.[1])
    .find(Boolean);
  claims.push({ by, on: 'inbox', node, count: Number(inbox ?? 0) });
  return claims;
}

export function readOverviewClaims({ overview }: PageSnapshot): readonly UiClaim[] {
  if (overview === null) return [];
  // The notes about a leader's support are not checked.
  const notes = overview.notes.filter(
    (note) => !/^(Recognized by|Master:|No other candidate)|claims leadership$/.test(note),
  );
  return [readStatusClaim('overview', [overview.leader, ...notes])];
}

export function readCaptionTimeClaims({ caption: { when } }: PageSnapshot): readonly UiClaim[] {
  const isReadable = when === '' || parseFirstDisplayedTimeMs(when) !== null;
  return isReadable ? [] : [{ by: 'caption', on: 'unreadable', text: when }];
}

export function readClockClaims({ clock, event }: PageSnapshot): readonly UiClaim[] {
  const by = 'clock';
  const ms = parseFirstDisplayedTimeMs(clock);
  if (ms === null) return [{ by, on: 'unreadable', text: clock }];
  const count = /([\d,]+)/.exec(event)?.[1];
  if (count === undefined) return [{ by, on: 'unreadable', text: event }];
  return [
    { by, on: 'instant', ms, within: 0.051 },
    { by, on: 'events', count: parseNumber(count) },
  ];
}
