/** What an event was, in the words of conditions: `n5 becomes the leader`. For whoever reads a run without a page. */
import { INSTANTS, INSTANT_NAMES } from './instants';
import type { Looked } from './instants';

/** Everything that conditions know of the event; of one that they do not know, what it was and where. */
export function happenedAt(run: Looked, event: number): string {
  const { trace, world } = run;
  const said: string[] = [];
  for (const name of INSTANT_NAMES) {
    const { does, find, typed } = INSTANTS[name];
    // That anything happened says nothing; a type would have to be named first.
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
