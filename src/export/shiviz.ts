/**
 * Exports part of a run as a ShiViz log with vector clocks. The first line is the regular
 * expression that parses the log. The second line, the delimiter between runs, is empty.
 */
import { stepSentence } from '../narration/stepSentence';
import type { CommandRecord, RunView } from '../session/types';
import type { Stretch } from './sequence';
import type { Speech } from './speech';

const READS = String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`;

/** The host name for events that affect only the network. */
const NETWORK = 'network';

type Clock = Map<string, number>;

/** Returns the nodes that a command acts on. A link cut has none, because no node observes it. */
function reached({ command, outcome }: CommandRecord): readonly string[] {
  return 'node' in command ? (outcome?.targets ?? []) : [];
}

/** A duplicate (`n1>n2#14b`) carries the clock of its original (`n1>n2#14`), whenever the copy was made. */
const findOriginal = (name: string): string => name.replace(/b$/, '');

export function shivizOf(
  run: RunView,
  { say, instant }: Speech,
  { from, to }: Stretch,
): readonly string[] {
  const { trace, world, commands } = run;
  let network = NETWORK;
  while (world.ids.includes(network)) network += '-';
  const clocks = new Map<string, Clock>();
  /** The sender's clock at the time of sending, by message name. */
  const sentClocks = new Map<string, Clock | undefined>();
  const lines = [READS, ''];

  const happens = (event: number, host: string): void => {
    const clock: Clock = new Map(clocks.get(host));
    const message = trace.messageOf(event);
    // A message that is lost or still waits in an inbox does not advance the receiver's clock.
    const isProcessed = message >= 0 && trace.kind(event) === 'deliver';
    const before = isProcessed ? sentClocks.get(findOriginal(trace.sent(message).name)) : undefined;
    for (const [other, time] of before ?? [])
      clock.set(other, Math.max(time, clock.get(other) ?? 0));
    clock.set(host, (clock.get(host) ?? 0) + 1);
    clocks.set(host, clock);
    const said = `${instant(trace.timeUs(event))} ${say(stepSentence(run, event))}`;
    lines.push(said.replace(/\s+/g, ' '), `${host} ${JSON.stringify(Object.fromEntries(clock))}`);
  };

  for (let event = from; event < to; event++) {
    const { actor, command, sends } = trace.event(event);
    const record = command === null ? undefined : commands[command];
    const hosts = actor !== null ? [actor] : record === undefined ? [] : reached(record);
    for (const host of hosts.length === 0 ? [network] : hosts) happens(event, host);
    for (let sent = sends[0]; sent < sends[1]; sent++) {
      const { name, from: sender } = trace.sent(sent);
      sentClocks.set(name, clocks.get(sender));
    }
  }
  return lines;
}
