/** Says why a node that an exercise tells to start an election does not start one. */
import { findDefinition } from '../../scenario/exercise/definitions';
import { formatNodesInSentence, startsElection } from './describeExercise';
import { formatInstant } from './exerciseTime';
import type { RunView } from '../types';

/** Returns one sentence for each such timeout in the range of events. */
export function explainIgnoredTimeouts(
  run: RunView,
  fromEvent = 0,
  toEvent = run.trace.length,
): readonly string[] {
  const { scenario, commands, trace } = run;
  const explain = findDefinition(scenario)?.explainIgnoredTimeout;
  if (explain === undefined) return [];
  return commands.flatMap(({ command, outcome }) => {
    if (command.do !== 'timeout' || command.timer !== undefined || outcome?.effect !== 'done')
      return [];
    return outcome.targets.flatMap((id) => {
      const actor = run.world.ids.indexOf(id);
      let event = outcome.event;
      while (event < toEvent && (trace.kind(event) !== 'timer' || trace.actorOf(event) !== actor))
        event++;
      if (startsElection(run, id, outcome.us) || event < fromEvent || event >= toEvent) return [];
      const reason = explain(run.step(event).world.node(id).state);
      return `At ${formatInstant(scenario, outcome.us / 1000)}, ${formatNodesInSentence(run, [id])} does not start an election, because ${reason}.`;
    });
  });
}
