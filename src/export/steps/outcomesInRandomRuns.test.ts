/**
 * Checks every outcome against the status, the beliefs and the metrics at its time, in random runs of every algorithm.
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { createExportTextFormatter } from '../exportTextFormatter';
import { generateFuzzTrial } from '../../fuzz/generateTrial';
import { formatNodeNames } from '../../lib/nodeNames';
import { listSeeds } from '../../lib/testing/testDepth';
import { getStatus, measureRun } from '../../measure/measureAtPlayhead';
import { getRunEndUs } from '../../scenario/editing/commandTimeShift';
import {
  loadAllAlgorithmVariants,
  openScenarioDocument,
} from '../../session/testing/runScenarioDocument';
import type { Session } from '../../session/types';
import { describeOutcome } from '../../narration/outcomes/describeOutcome';
import { findElection } from '../../narration/outcomes/findElection';
import type { Outcome } from '../../narration/outcomes/findOutcomes';
import { findOutcomeAt, listOutcomes } from '../../narration/outcomes/findOutcomes';

const MAX_EVENTS = 4000;
const UNITS_MS = { ms: 1, s: 1000, min: 60_000 };
const toNumber = (text: string) => Number(text.replaceAll(',', ''));

function checkTitle(run: Session, title: string, state: string) {
  const { world } = run;
  const { working, conflicting, stale } = getStatus(run);
  const text = title.toLowerCase();
  const name = (...ids: readonly string[]) => formatNodeNames(...ids).toLowerCase();
  if (conflicting.length > 0) {
    expect([state, text.replace(/ (both|all) lead$/, '')]).toEqual([
      'conflict',
      `split brain: ${name(...conflicting)}`,
    ]);
    return;
  }
  if (working === null) {
    const live = world.candidates.map(world.node).filter(({ up }) => up);
    const [followed, ...others] = new Set(live.map(({ belief }) => belief.leader));
    if (followed && others.length === 0 && !world.node(followed).up)
      expect(text).toBe(`no leader: the nodes follow ${name(followed)}, which has crashed`);
    else expect(text).toMatch(/^no (working )?leader$/);
    expect(state).toBe('none');
    return;
  }
  expect(state).toBe('leader');
  expect(/^(.*?) (still )?(leads|holds the lock)/.exec(text)?.[1]).toBe(name(working));
  expect(/\. (.*) still (believe|acts)/.exec(text)?.[1]).toBe(
    stale.length > 0 ? name(...stale) : undefined,
  );
  const agreeing = /(both|all (\d+)) (live )?\w+ agree$/.exec(text);
  const followers = world.candidates.filter((id) => world.node(id).belief.leader === working);
  if (agreeing) expect(Number(agreeing[2] ?? 2)).toBe(followers.length);
}

function checkChanges(run: Session, detail: string) {
  const { from } = findElection(run, run.playhead);
  const { statusChanges, playhead } = run;
  const lasting = statusChanges.filter(
    ({ event, us }, at) =>
      event < playhead.event && (statusChanges[at + 1]?.us ?? Infinity) > Math.max(us, from.us),
  );
  const leaders = lasting.map((one) => one.conflicting.join() || one.working).filter(Boolean);
  const count = leaders.filter((one, at) => at > 0 && one !== leaders[at - 1]).length;
  expect(detail).toContain(`changed ${count} times`);
}

function checkMetrics(run: Session, title: string, detail: string) {
  const totals = measureRun(run, findElection(run, run.playhead).from);
  const [, messages] = /([\d,]+) election message/.exec(detail) ?? [];
  for (const [, amount, unit, kind] of detail.matchAll(/([\d,.]+) (ms|s|min) (with|without) /g)) {
    const unitMs = UNITS_MS[unit as keyof typeof UNITS_MS];
    const measured = kind === 'with' ? totals.twoActiveLeadersMs : totals.outageMs;
    const error = Math.abs(toNumber(amount!) * unitMs - measured);
    expect(error).toBeLessThanOrEqual(0.5 + unitMs / 20);
  }
  if (messages) expect(toNumber(messages)).toBe(totals.electionMessages);
  if (/still (leads|holds)/.test(title)) expect(totals.outageMs).toBe(0);
}

function checkOutcome(run: Session, outcome: Outcome) {
  const { event, us, quietUntil } = outcome;
  // It is described from a later playhead, as in Steps.
  const { title, detail, state } = describeOutcome(
    run,
    outcome,
    createExportTextFormatter(run).say,
  );
  const end = run.playhead;
  run.seekUs(us);
  expect(run.playhead).toEqual({ event, us });
  expect(findOutcomeAt(run)).toEqual(outcome);
  expect(`${title} ${detail}`).not.toMatch(/undefined|null|NaN|[{}]/);
  if (title === 'No stable leader') checkChanges(run, detail);
  else checkTitle(run, title, state);
  checkMetrics(run, title, detail);
  expect(run.statusChanges.filter((one) => one.event >= event && one.event < quietUntil)).toEqual(
    [],
  );
  run.seekUs(end.us);
}

describe.each(await loadAllAlgorithmVariants())('$name', ({ algorithm, base }) => {
  it('has outcomes that agree with the run, and do not depend on what follows them', async () => {
    let count = 0;
    for (const seed of listSeeds(5)) {
      const { scenario } = generateFuzzTrial(
        { ...algorithm, variantNames: Object.values(base.params) },
        `outcomes-${seed}`,
        { disks: true },
      );
      const run = await openScenarioDocument(scenario);
      run.computeTo(getRunEndUs(scenario)!, MAX_EVENTS);
      run.seekUs(run.frontier.us - 1);
      const outcomes = listOutcomes(run).filter(({ us }) => us <= run.playhead.us);
      const reopened = await openScenarioDocument(scenario);
      for (const outcome of outcomes) {
        checkOutcome(run, outcome);
        // The end of a pause or of a lease closes its chapter without warning.
        if (!run.commands.some(({ us }) => us === outcome.us + 1)) reopened.seekUs(outcome.us + 1);
        reopened.seekUs(outcome.us);
        expect(findOutcomeAt(reopened)).toMatchObject({ event: outcome.event, us: outcome.us });
      }
      count += outcomes.length;
    }
    expect(count).toBeGreaterThan(0);
  });
});

it('shows an outcome that has the time of a routine event', async () => {
  const scenario = { algorithm: 'raft', nodes: 3, seed: '1' };
  const calm = await openScenarioDocument(scenario);
  calm.seekUs(2_000_000);
  const { trace } = calm;
  const heartbeatUs = trace.timeUs(trace.countAt(listOutcomes(calm)[0]!.us) - 1);
  const commands = [{ atMs: (heartbeatUs + 1) / 1000, do: 'crash', node: 'leader' }];
  const run = await openScenarioDocument({ ...scenario, commands });
  run.seekUs(2_000_000);
  const [outcome] = listOutcomes(run);
  expect(outcome!.us).toBe(heartbeatUs);
  checkOutcome(run, outcome!);
});
