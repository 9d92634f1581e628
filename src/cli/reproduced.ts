/**
 * Checks for `run` and `open` that a share link copied at an event reproduces the same run. A
 * difference is allowed only if the link was created by other versions.
 */
import type { Loaded } from '../scenario/load';
import type { Versions } from '../scenario/types';
import { otherVersions, versionsNow } from '../scenario/versions';
import { assemble } from '../scenario/assemble';
import { comparedRecord, divergenceText, firstDivergence, recordRun } from '../session/divergence';
import { reproduce } from '../session/reproduce';
import type { Io } from './io';

/** Longer runs are too expensive to record twice for comparison. */
const RECORDED_MAX = 200_000;

function versions({ engine, algorithm, workload }: Versions): string {
  const on = workload === undefined ? '' : `, workload ${workload}`;
  return `engine ${engine}, algorithm ${algorithm}${on}`;
}

/**
 * Runs the scenario twice to distinguish a nondeterministic simulator from an edited link, and
 * reports which it is.
 */
function sayWhere({ scenario, algorithm }: Loaded, events: number, io: Io): void {
  if (events > RECORDED_MAX) return;
  const again = () => comparedRecord(recordRun(assemble(scenario, algorithm), events));
  const divergence = firstDivergence(again(), again());
  io.say(
    divergence === null
      ? 'Two local runs gave identical results, so the link was probably edited or created by a modified version of Conclave.'
      : `Two local runs gave different results, which is a bug in Conclave. ${divergenceText(divergence)}`,
  );
}

/**
 * Reports whether the link's run is reproduced. Returns false only if the run differs although the
 * versions match.
 */
export function compareWithLink(loaded: Loaded, io: Io): boolean {
  const { scenario, algorithm, at, made } = loaded;
  if (at === undefined || made === null) return true;
  const { event } = at;
  const isForeign = otherVersions(made, algorithm);
  if (isForeign) {
    io.say(
      `The link was created with ${versions(made)}. This version of Conclave has ${versions(versionsNow(algorithm))}.`,
    );
  }
  const came = reproduce(scenario, algorithm, at);
  if (came === 'reproduced') {
    io.say(`The shared run was reproduced up to event ${event}.`);
    return true;
  }
  io.say(
    came === 'ended'
      ? `The link points to event ${event}, but the run ends before that event.`
      : `The run diverges from the shared run before event ${event}${isForeign ? '' : ', although the versions match'}.`,
  );
  if (!isForeign) sayWhere(loaded, event, io);
  return isForeign;
}
