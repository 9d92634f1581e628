/**
 * Describes an event for CLI output using the wording of event conditions, such as `n5 becomes the
 * leader`.
 */
import { INSTANTS, INSTANT_NAMES } from './instants';
import type { Looked } from './instants';

/** Lists every condition that the event matches, or else gives its kind and node. */
export function happenedAt(run: Looked, event: number): string {
  const { trace, world } = run;
  const said: string[] = [];
  for (const name of INSTANT_NAMES) {
    const { does, find, typed } = INSTANTS[name];
    // Skip `acts`, which matches nearly everything, and conditions that need a message type.
    if (does === undefined || name === 'acts' || typed) continue;
    for (const node of world.ids) {
      const wanted = { nodes: [node], type: '', rule: '' };
      if (find(run, wanted, event, event + 1) === event) said.push(`${node} ${does}`);
    }
  }
  if (said.length > 0) return said.join(', ');
  const sent = trace.messageOf(event);
  const { actor, timer } = trace.event(event);
  if (sent >= 0) return `${trace.sent(sent).to} receives ${trace.sent(sent).type}`;
  if (actor === null) return 'a command is executed';
  return timer === null ? `${actor} takes a step` : `the ${timer.name} timer fires on ${actor}`;
}
