/**
 * Exports part of a run as a ShiViz log with vector clocks. ShiViz expects two header lines: a
 * regular expression that parses the log, and a run delimiter, which is left empty.
 */
import { describeEvent } from '../narration/captions/stepCaptions';
import { listEventSends } from '../narration/steps/traffic';
import type { CommandRecord, RunView } from '../session/types';
import type { EventIndexRange } from './mermaidSequenceDiagram';
import type { ExportTextFormatter } from './exportTextFormatter';
import { formatTimedSentence } from '../narration/phraseFormat';

const PARSER_REGEX = String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`;

/** The host name for events that affect only the network. */
const NETWORK = 'network';

type VectorClock = Map<string, number>;

/**
 * Returns the nodes that a command acts on. Cutting a network link returns no nodes, because no
 * node observes the cut.
 */
function getCommandTargets({ command, outcome }: CommandRecord): readonly string[] {
  return 'node' in command ? (outcome?.targets ?? []) : [];
}

/**
 * Maps the name of a duplicated message (`n1>n2#14b`) to its original (`n1>n2#14`). A duplicate
 * carries the original's vector clock.
 */
const findOriginal = (name: string): string => name.replace(/b$/, '');

export function formatShivizLog(
  run: RunView,
  { say, instant }: ExportTextFormatter,
  { from, to }: EventIndexRange,
): readonly string[] {
  const { trace, world, commands } = run;
  let network = NETWORK;
  while (world.ids.includes(network)) network += '-';
  const clocks = new Map<string, VectorClock>();
  /** Maps each message's name to its sender's vector clock at the time of sending. */
  const sentClocks = new Map<string, VectorClock | undefined>();
  const lines = [PARSER_REGEX, ''];

  const logEvent = (event: number, host: string): void => {
    const clock: VectorClock = new Map(clocks.get(host));
    const message = trace.messageOf(event);
    // A message that is lost or still waits in an inbox does not advance the receiver's clock.
    const isProcessed = message >= 0 && trace.kind(event) === 'deliver';
    const before = isProcessed ? sentClocks.get(findOriginal(trace.sent(message).name)) : undefined;
    for (const [other, time] of before ?? [])
      clock.set(other, Math.max(time, clock.get(other) ?? 0));
    clock.set(host, (clock.get(host) ?? 0) + 1);
    clocks.set(host, clock);
    const description = formatTimedSentence(
      instant(trace.timeUs(event)),
      say(describeEvent(run, event)),
    );
    lines.push(
      description.replace(/\s+/g, ' '),
      `${host} ${JSON.stringify(Object.fromEntries(clock))}`,
    );
  };

  for (let event = from; event < to; event++) {
    const { actor, command } = trace.event(event);
    const record = command === null ? undefined : commands[command];
    const hosts = actor !== null ? [actor] : record === undefined ? [] : getCommandTargets(record);
    for (const host of hosts.length === 0 ? [network] : hosts) logEvent(event, host);
    for (const sent of listEventSends(run, event)) sentClocks.set(sent.name, clocks.get(sent.from));
  }
  return lines;
}
