/** A restart is two events, the command and the node's first step, but a reader should see it once. */
import type { RunView } from '../../session/types';
import { findCommand } from '../steps/commandRows';
import { describeEvent } from './stepCaptions';

/** A general caption always tells the restart. A rule's caption does if it has `{{restarts}}`. */
function tellsRestart(run: RunView, event: number): boolean {
  if (run.trace.kind(event) !== 'restart') return false;
  const [{ key }, { en }] = [describeEvent(run, event), run.algorithm.presentation.texts];
  return (en[key] ?? en[`${key}_other`])?.includes('{{restarts}}') ?? true;
}

/** Leaves out a `restart` command if the captions of the other events tell the restart of all its nodes. */
export function omitToldRestarts(run: RunView, events: readonly number[]): readonly number[] {
  const { trace } = run;
  const told = events.filter((event) => tellsRestart(run, event)).map((one) => trace.event(one));
  return events.filter((event) => {
    const { command, outcome } = (trace.kind(event) === 'command' && findCommand(run, event)) || {};
    if (command?.do !== 'restart' || outcome?.effect !== 'done') return true;
    return !outcome.targets.every((id) =>
      told.some(({ actor, number, us }) => actor === id && number > event && us === outcome.us),
    );
  });
}
