/** Plays a run without some of its commands. */
import { MAX_TIME_MS } from '../scenario/limits';
import { createSession } from '../session/createSession';
import type { CommandRecord, RunView, Session } from '../session/types';

/** The commands are only postponed, because the random choices of the others depend on their indexes. */
export function omitCommands(run: RunView, omitted: readonly CommandRecord[]): Session {
  const commands = run.commands.map(({ command, index }) =>
    omitted.some((one) => one.index === index) ? { ...command, atMs: MAX_TIME_MS } : command,
  );
  return createSession({ ...run.scenario, commands }, run.algorithm);
}
