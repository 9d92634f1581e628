/**
 * Applies a run's scripted and manual faults to other clusters. Faults are delayed until every
 * cluster has had a leader.
 */
import type { Algorithm, Micros } from '../../../engine/protocol';
import { allLedUs, underOneScript } from '../../../lab/compare';
import type { Fitted } from '../../../scenario/fitted';
import { fitted } from '../../../scenario/fitted';
import { shiftUsOf } from '../../../scenario/shift';
import type { Command, Deed, Result, Scenario } from '../../../scenario/types';
import { makeStartReachable, retargetFaults } from '../../../session/comparedStart';
import { createSession } from '../../../session/createSession';
import type { CommandRecord, Session } from '../../../session/types';
import { sameDeed } from './counterpart';
import { Together } from './together';

export interface Other {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
}

export interface Compared {
  readonly together: Together;
  /** The time by which every cluster has had a leader. */
  readonly ledUs: Micros;
  /**
   * The number of faults and settings that were dropped because another cluster has no equivalent.
   */
  readonly leftOut: number;
}

function deedOf({ atMs: _at, after: _after, id: _id, origin: _origin, ...deed }: Command): Deed {
  return deed;
}

interface Place {
  readonly run: Session;
  /** The user's commands. `delayUs` shifts them to a later time. */
  readonly byHand: readonly CommandRecord[];
  readonly laterUs: Micros;
  /** True if the run was restarted, so the commands must be replayed in it too. */
  readonly isNew: boolean;
}

/**
 * Replays the user's commands in the other runs. Returns how many times a command had no
 * equivalent.
 */
function doAgain({ run, byHand, laterUs, isNew }: Place, others: readonly Session[]): number {
  let leftOut = 0;
  for (const { command, outcome } of byHand) {
    if (outcome === null) continue;
    const us = outcome.us + laterUs;
    if (isNew) run.seekUs(us);
    else run.seekEvent(outcome.event);
    const deed = deedOf(command);
    for (const other of others) {
      other.seekUs(us);
      const same = sameDeed(deed, run, other);
      if (same === null) leftOut++;
      else other.act(same);
    }
    if (isNew) run.act(deed);
  }
  return leftOut;
}

/**
 * Returns all runs under the same faults, at the same time. If the faults must wait for the other
 * clusters' leaders, the original run is restarted and its commands are replayed.
 */
export function underSameFaults(
  run: Session,
  algorithm: Algorithm,
  others: readonly Other[],
): Result<Compared> {
  const { scenario, playhead } = run;
  const script = run.commands.filter(({ origin }) => origin === 'script');
  const byHand = run.commands.filter(({ origin }) => origin === 'hand');
  const algorithms = [algorithm, ...others.map((other) => other.algorithm)];
  const given = underOneScript(
    [
      { ...scenario, commands: script.map(({ command }) => command) },
      ...others.map((other) => other.scenario),
    ],
    algorithms,
    false,
  );
  const fits: Fitted[] = [];
  for (const [index, one] of given.entries()) {
    const fit = fitted(one, algorithms[index] as Algorithm);
    if (!fit.ok) return fit;
    const cluster = { scenario: fit.value.scenario, algorithm: algorithms[index] as Algorithm };
    const start =
      index === 0 ? cluster.scenario : makeStartReachable(cluster, { scenario, algorithm });
    fits.push({ ...fit.value, scenario: start });
  }
  const ledUs = allLedUs(
    fits.map((fit) => fit.scenario),
    algorithms,
  );
  // A scenario that was already shifted to wait for leaders is not shifted again.
  const ownUs = shiftUsOf(scenario);
  const firstUs = script.length > 0 ? ownUs : (byHand[0]?.us ?? ledUs);
  const laterUs = firstUs < ledUs ? ledUs : 0;
  const shiftMs = (ownUs + laterUs) / 1000;
  const [first, ...rest] = fits.map((fit) => {
    const { shiftMs: _own, ...one } = fit.scenario;
    return shiftMs === 0 ? one : { ...one, shiftMs };
  });
  const isNew = laterUs > 0 || scenario.untilMs !== undefined;
  if (isNew) run.open(first as Scenario, algorithm);
  const sessions = rest.map((one, index) => {
    const other = { scenario: one, algorithm: algorithms[index + 1] as Algorithm };
    const retargeted = retargetFaults(other, { scenario: first as Scenario, algorithm });
    return createSession(retargeted, other.algorithm);
  });
  const unlike = doAgain({ run, byHand, laterUs, isNew }, sessions);
  // Use fresh sessions, so that Undo stops where the comparison began.
  const fresh = sessions.map((session, index) =>
    createSession(session.toScenario(), algorithms[index + 1] as Algorithm),
  );
  const together = new Together([run, ...fresh]);
  together.seekUs(playhead.us + laterUs);
  const leftOut = fits.reduce((sum, fit) => sum + fit.leftOut, unlike);
  return { ok: true, value: { together, ledUs, leftOut } };
}
