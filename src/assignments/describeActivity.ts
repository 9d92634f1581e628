/** Summarizes what a program kept doing in a part of a run. */
import type { Micros, NodeId, Step } from '../engine/protocol';
import { formatNameList } from '../lib/formatNameList';

/** A message that a node sent, or a timer that it set or that fired. */
export interface Activity {
  readonly us: Micros;
  readonly node: NodeId;
  readonly kind: 'send' | 'setTimer' | 'fire';
  readonly name: string;
}

const MAX_NAMES = 3;

export function recordActivity(log: Activity[], { event, node, effects }: Step): void {
  if (node === null) return;
  const { us, kind, timer } = event;
  if (kind === 'timer' && timer !== null) log.push({ us, node, kind: 'fire', name: timer.name });
  for (const effect of effects) {
    if (effect.do === 'send') log.push({ us, node, kind: 'send', name: effect.message.type });
    if (effect.do === 'setTimer') log.push({ us, node, kind: 'setTimer', name: effect.name });
  }
}

/** Returns the most frequent names of one kind, as in `Ping (40) and Pong (38)`, or an empty string. */
export function formatMostFrequent(log: readonly Activity[], kind: Activity['kind']): string {
  const counts = new Map<string, number>();
  for (const one of log)
    if (one.kind === kind) counts.set(one.name, (counts.get(one.name) ?? 0) + 1);
  const top = [...counts].sort(([, a], [, b]) => b - a).slice(0, MAX_NAMES);
  return formatNameList(top.map(([name, count]) => `${name} (${count})`));
}

/** Names a timer that `node` set repeatedly without it ever firing. */
function describePostponedTimer(log: readonly Activity[], node: NodeId): string {
  const own = log.filter((one) => one.node === node);
  const fired = new Set(own.filter(({ kind }) => kind === 'fire').map(({ name }) => name));
  const set = own.filter(({ kind, name }) => kind === 'setTimer' && !fired.has(name));
  const repeated = set.find(({ name }, index) => set.findIndex((one) => one.name === name) < index);
  if (repeated === undefined) return '';
  const count = set.filter(({ name }) => name === repeated.name).length;
  return ` Node ${node} set its timer ${repeated.name} ${count} times, but it never fired.`;
}

/** `awaited` is the node that should have become the leader, if that is known and it has not. */
export function describeRepetition(
  log: readonly Activity[],
  period: string,
  awaited?: NodeId,
): string {
  const [sent, fired] = [formatMostFrequent(log, 'send'), formatMostFrequent(log, 'fire')];
  const messages =
    sent === '' ? 'no messages were sent' : `the most frequent messages were ${sent}`;
  const timers = fired === '' ? 'no timer fired' : `the timers that fired most were ${fired}`;
  const postponed = awaited === undefined ? '' : describePostponedTimer(log, awaited);
  return `In the last ${period}, ${messages}, and ${timers}.${postponed}`;
}
