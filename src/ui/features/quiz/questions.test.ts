/** Takes the quiz on every library scenario of the five main algorithms. */
import { describe, expect, it } from 'vitest';
import { menuGroups } from '../../../scenario/library/algorithmCatalog';
import { getEntryOf } from '../../../scenario/library/algorithmEntries';
import { loadScenarioLibrary } from '../../../scenario/library/scenarioLibrary';
import { createSession } from '../../../session/createSession';
import type { Session } from '../../../session/types';
import type { Question } from './questions';
import { explainOutcome } from '../rules/appliedRules';
import { findTrigger, listConditions, listDecisions } from '../rules/decisions';
import { findNextQuestion, findQuestionAt, listMatchingOutcomes } from './questions';
import { openScenarioDocument } from '../../../session/testing/runScenarioDocument';

async function takeQuizzes(
  entryId: string,
  algorithmId: string,
): Promise<{ id: string; run: Session; asked: Question[] }[]> {
  return (await loadScenarioLibrary()).flatMap((entry) => {
    if (entry.algorithm !== algorithmId) return [];
    const loaded = entry.load();
    if (!loaded.ok) throw new Error(`${entry.id} does not load`);
    const { scenario, algorithm } = loaded.value;
    const run = createSession(scenario, algorithm, undefined, () => []);
    if (
      getEntryOf(scenario).id !== entryId ||
      scenario.bug !== undefined ||
      listDecisions(run).length === 0
    )
      return [];
    const asked: Question[] = [];
    for (let next; (next = findNextQuestion(run, asked)); run.seekEvent(next.step.event.number + 1))
      asked.push(next);
    return { id: entry.id, run, asked };
  });
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

describe.each(menuGroups[0]!.algorithms)('$name', { tags: ['full'] }, ({ id, algorithm }) => {
  let taken: ReturnType<typeof takeQuizzes> | undefined;
  const getQuizzes = () => (taken ??= takeQuizzes(id, algorithm));
  const getQuestions = async () => (await getQuizzes()).flatMap(({ asked }) => asked);

  it('asks about messages and timeouts', async () => {
    const questions = await getQuestions();
    expect(questions.length).toBeGreaterThan(3 * (await getQuizzes()).length);
    expect(new Set(questions.map(({ step }) => step.event.kind))).toEqual(
      new Set(['deliver', 'timer']),
    );
  });

  it('scores at most 60% for the commonest answer to each kind of question', async () => {
    const questions = await getQuestions();
    const best = [...new Set(questions.map(({ decision }) => decision))].map(({ outcomes }) =>
      Math.max(...outcomes.map((one) => questions.filter(({ outcome }) => outcome === one).length)),
    );
    expect(sum(best) / questions.length).toBeLessThanOrEqual(0.6);
  });

  it.each<[string, (options: readonly string[]) => string | undefined]>([
    ['first', (options) => options[0]],
    ['last', (options) => options.at(-1)],
    ['longest', (options) => options.toSorted((a, b) => b.length - a.length)[0]],
  ])('scores within 10 points of chance for the %s option', async (_, choose) => {
    const gains = (await getQuestions()).map(
      ({ options, answer }) => Number(choose(options) === options[answer]) - 1 / options.length,
    );
    expect(Math.abs(sum(gains) / gains.length)).toBeLessThanOrEqual(0.1);
  });

  it('names only existing rules, and never has two right options', async () => {
    for (const { run } of await getQuizzes())
      for (const decision of listDecisions(run)) {
        const named = [
          ...Object.keys(decision.conditions),
          ...decision.outcomes.flatMap(({ rules, unless = [] }) => [...rules, ...unless]),
        ];
        expect(run.algorithm.rules.map((rule) => rule.id)).toEqual(expect.arrayContaining(named));
        for (let event = 0; event < run.playhead.event; event++)
          if (findTrigger(run, decision, event) !== undefined)
            expect(listMatchingOutcomes(decision, run.step(event)).slice(1)).toEqual([]);
      }
  });

  it('shows facts that determine the answer', async () => {
    const answers = new Map<string, string>();
    for (const { run, asked } of await getQuizzes())
      for (const question of asked) {
        const { decision, trigger, node, step, facts, outcome } = question;
        run.seekEvent(step.event.number);
        const shown = JSON.stringify([
          decision.outcomes,
          trigger,
          node,
          step.from,
          run.world.node(node).role,
          facts,
        ]);
        expect(answers.get(shown) ?? outcome.text, shown).toBe(outcome.text);
        answers.set(shown, outcome.text);
        expect(
          facts.filter((fact) => fact.node === undefined && fact.message === undefined),
        ).toEqual([]);
      }
  });
});

it('explains a vote with the conditions that the voter tested', async () => {
  const run = await openScenarioDocument({ v: 2, algorithm: 'raft', nodes: 3, seed: '1' });
  const timeout = findNextQuestion(run, [])!;
  const vote = findNextQuestion(run, [timeout])!;
  expect(vote.options[vote.answer]).toBe(`Grants its vote to ${timeout.node}`);
  expect(listConditions(run, vote).map(({ holds, value }) => [holds, value])).toEqual([
    [true, '1 > 0'],
    [false, '1 > 0'],
    [false, ''],
    [false, '(0, 0) = (0, 0)'],
  ]);
});

it('says that a candidate gains no vote, whether the vote is refused or comes too late', async () => {
  const commands = ['n1', 'n2'].map((node) => ({ atMs: 10, do: 'timeout', node }));
  const run = await openScenarioDocument({ v: 2, algorithm: 'raft', nodes: 5, commands });
  run.computeTo(100_000, Infinity);
  const answers = Array.from({ length: run.trace.length }, (_, event) => {
    const question = findQuestionAt(run, event, []);
    if (question?.trigger !== 'RequestVoteReply') return [];
    const { message, before } = question.step;
    return `${message!['granted']} to ${(before as unknown as { role: string }).role}: ${question.outcome.text}`;
  }).flat();
  expect(answers).toContain('false to candidate: Gains no vote and keeps its term');
  expect(answers).toContain('true to candidate: Gains a vote and stays a candidate');
  for (const answer of answers)
    expect(answer.includes('Gains a vote'), answer).toBe(answer.startsWith('true to candidate'));
});

it.each([false, true])('lists PreVote only if it is on: %s', async (preVote) => {
  const run = await openScenarioDocument({
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    params: { preVote },
  });
  const timeout = findNextQuestion(run, [])!;
  const rows = [timeout.facts, listConditions(run, timeout)];
  expect(JSON.stringify(rows).includes('PreVote')).toBe(preVote);
});

it('asks about every outcome of replication in Figure 8', async () => {
  const answers: string[] = [];
  for (const entry of await loadScenarioLibrary()) {
    if (!entry.id.startsWith('raft/figure-8-steps')) continue;
    const loaded = entry.load();
    if (!loaded.ok) throw new Error(`${entry.id} does not load`);
    const run = createSession(loaded.value.scenario, loaded.value.algorithm, undefined, () => []);
    const asked: Question[] = [];
    for (let next; (next = findNextQuestion(run, asked)); run.seekEvent(next.step.event.number + 1))
      asked.push(next);
    answers.push(...asked.map(({ outcome }) => outcome.text));
    for (const { step, outcome } of asked.filter((one) =>
      /^(Cannot c|C)ommit/.test(one.outcome.text),
    ))
      expect(JSON.stringify(explainOutcome(run, step, outcome)[0])).toContain('Commit rule');
  }
  expect(answers).toEqual(
    expect.arrayContaining([
      'Appends entries and deletes none',
      'Deletes entries, then appends',
      'Accepts it and applies more entries',
      'Commits and applies the entry',
      'Cannot commit: too few copies',
      'Cannot commit, despite a majority',
      'Lowers nextIndex and retries',
    ]),
  );
});
