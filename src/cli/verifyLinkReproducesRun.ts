/**
 * Verifies, for the `run` and `open` subcommands, that a share link reproduces the run it was
 * copied from. A difference is allowed only if a different version of the simulator created the
 * link.
 */
import type { LoadedScenario } from '../scenario/loadScenario';
import type { SimulatorVersions } from '../scenario/types';
import { hasDifferentVersions, getCurrentVersions } from '../scenario/versions/simulatorVersions';
import { buildRunSpec } from '../scenario/buildRunSpec';
import {
  toComparableRecording,
  formatRunDivergence,
  findFirstDivergence,
  recordRunHashes,
} from '../session/replay/findRunDivergence';
import { checkLinkReproducesRun } from '../session/replay/checkLinkReproducesRun';
import type { CliIo } from './stdioAndFileAccess';

/** Longer runs are too expensive to record twice for comparison. */
const MAX_RECORDED_EVENTS = 200_000;

function formatVersions({ engine, algorithm, workload }: SimulatorVersions): string {
  const on = workload === undefined ? '' : `, workload ${workload}`;
  return `engine ${engine}, algorithm ${algorithm}${on}`;
}

/**
 * Runs the scenario twice to distinguish a nondeterministic simulator from an edited link, and
 * reports which it is.
 */
function reportLocalDivergence(
  { scenario, algorithm }: LoadedScenario,
  events: number,
  io: CliIo,
): void {
  if (events > MAX_RECORDED_EVENTS) return;
  const record = () =>
    toComparableRecording(recordRunHashes(buildRunSpec(scenario, algorithm), events));
  const divergence = findFirstDivergence(record(), record());
  io.log(
    divergence === null
      ? 'Two local runs gave identical results, so the link was probably edited or created by a modified version of Conclave.'
      : `Two local runs gave different results, which is a bug in Conclave. ${formatRunDivergence(divergence)}`,
  );
}

/**
 * Reports whether replaying a share link gives the original run. Returns false only if the runs
 * differ despite identical simulator versions.
 */
export function verifyLinkReproducesRun(loaded: LoadedScenario, io: CliIo): boolean {
  const { scenario, algorithm, at, made } = loaded;
  if (at === undefined || made === null) return true;
  const { event } = at;
  const hasOtherVersions = hasDifferentVersions(made, algorithm);
  if (hasOtherVersions) {
    io.log(
      `The link was created with ${formatVersions(made)}. This version of Conclave has ${formatVersions(getCurrentVersions(algorithm))}.`,
    );
  }
  const outcome = checkLinkReproducesRun(scenario, algorithm, at);
  if (outcome === 'reproduced') {
    io.log(`The shared run was reproduced up to event ${event}.`);
    return true;
  }
  io.log(
    outcome === 'ended'
      ? `The link points to event ${event}, but the run ends before that event.`
      : `The run diverges from the shared run before event ${event}${hasOtherVersions ? '' : ', although the versions match'}.`,
  );
  if (!hasOtherVersions) reportLocalDivergence(loaded, event, io);
  return hasOtherVersions;
}
