/** Warns about the comments of a scenario that are not at the step for which they were written. */
import { listCommentWarnings } from '../../comments/listStops';
import { loadProperties } from '../../properties/registry';
import type { LoadedScenario } from '../../scenario/loadScenario';
import { createSession } from '../../session/createSession';
import type { CliIo } from '../stdioAndFileAccess';

export async function warnAboutComments(loaded: LoadedScenario, io: CliIo): Promise<void> {
  await loadProperties(loaded.algorithm);
  for (const warning of listCommentWarnings(createSession(loaded.scenario, loaded.algorithm)))
    io.log(`Warning: ${warning}`);
}
