/**
 * Every "What if?" switch breaks the property that it names, and its run describes it truthfully.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { algorithmRegistry } from '../../algorithms/registry';
import { getKeyEvents } from '../../narration/key-events/keyEventList';
import { describeStep } from '../../narration/captions/stepCaptions';
import { loadBugs } from '../../scenario/loadBugs';
import { loadScenarioDocument } from '../../scenario/loadScenario';
import { buildRunSummary } from '../../session/runSummary';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';
import type { Session } from '../../session/types';
import { ALL_MUTANTS } from './allMutants';
import { BUG_EXAMPLES } from './bugExamples';
import { PLACEHOLDER, fillTemplate } from '../../lib/textFormats';
import { getSharedValues } from '../../narration/phraseFormat';

const bugs = (await Promise.all(algorithmRegistry.map(({ id }) => loadBugs(id)))).flat();

const listFailures = (run: Session): string[] =>
  run
    .findings()
    .filter(({ verdict }) => verdict === 'bug' || verdict === 'stalled')
    .map(({ id }) => id);

/** Returns the algorithm's own caption for each event that has one. Missing values are marked. */
function listCaptions(run: Session): string[] {
  return Array.from({ length: run.trace.length }, (_, event) => {
    const { key, values = {} } = describeStep(run.step(event), run);
    const template = run.algorithm.presentation.texts.en[key] ?? '';
    return fillTemplate(template, { ...getSharedValues({}), ...values }).replaceAll(
      PLACEHOLDER,
      '???',
    );
  });
}

/** Returns the rules whose displayed conditions are blank or contradict what the step did. */
function listMisexplainedRules(run: Session): string[] {
  const guards = Object.entries(run.algorithm.guards ?? {});
  return Array.from({ length: run.trace.length }, (_, event) => run.step(event)).flatMap((step) =>
    guards.flatMap(([id, explain]) => {
      const conditions = explain(step);
      if (conditions === null) return [];
      const isApplied = step.effects.some((effect) => effect.do === 'rule' && effect.id === id);
      const isExplained =
        conditions.every(({ text }) => text !== '') &&
        conditions.every(({ holds }) => holds) === isApplied;
      return isExplained ? [] : [`${id} at event ${step.event.number}`];
    }),
  );
}

describe.each(bugs)('$id', (bug) => {
  const example = BUG_EXAMPLES[bug.id];
  if (example === undefined) throw new Error(`${bug.id} has no example`);

  it(`violates ${bug.property} under faults that the correct algorithm survives`, async () => {
    const buggy = await runScenarioDocument({ ...example.scenario, bug: bug.id });
    const captions = listCaptions(buggy).join('\n');
    expect(listFailures(buggy), captions).toContain(bug.property);
    expect(captions).toMatch(example.caption);
    expect(captions).not.toContain('???');
    expect(listMisexplainedRules(buggy)).toEqual([]);
    const violations = getKeyEvents(buggy).all.filter(({ kind }) => kind === 'broken');
    expect(violations.map(({ phrase }) => phrase.values?.['id'])).toContain(bug.property);
    expect(buildRunSummary(buggy).bug).toMatchObject({ id: bug.id, property: bug.property });
    const replaced = buggy.algorithm.rules.filter(({ correctLines }) => correctLines !== undefined);
    expect(replaced.map(({ id }) => id)).toEqual(bug.rules);
    expect(replaced).not.toEqual([]);
    expect(ALL_MUTANTS.map(({ id }) => id)).toContain(bug.id);

    expect(listFailures(await runScenarioDocument(example.scenario))).toEqual([]);
  });
});

describe('a scenario with a bug', () => {
  it.each([
    ['raft', 'vote-not-durabel', {}, /no bug named.*Did you mean.*votes-twice/],
    ['raft', 5, {}, /no bug named 5/],
    ['bully', 'votes-twice', {}, /bully has no bug.*no-coordinator-timeout/],
    ['etcd', 'votes-twice', {}, /Remove/],
    ['paxos', 'paxos-never-persists', { variant: 'multi' }, /does not apply.*single/],
    ['zookeeper', 'zookeeper-ignores-disconnect', {}, /params.careful.* to true/],
  ])('is rejected for %s with %s', async (algorithm, bug, params, message) => {
    const loaded = await loadScenarioDocument({ v: 2, algorithm, nodes: 3, params, bug }, 'file');
    expect(JSON.stringify(loaded)).toMatch(message);
    expect(loaded).toMatchObject({ ok: false, problems: [{ path: 'bug' }] });
  });

  it('keeps the bug under a workload', async () => {
    const run = await runScenarioDocument({
      ...BUG_EXAMPLES['votes-twice']?.scenario,
      workload: { kind: 'payments' },
      bug: 'votes-twice',
    });
    expect(listFailures(run)).toContain('R1');
  });
});
