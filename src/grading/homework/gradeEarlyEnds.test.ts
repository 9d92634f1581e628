/** Corrects and grades homework whose range was ended before the instant of a fault, as version 0.6 did. */
import { expect, it } from 'vitest';
import { correctEarlyEnds, listEarlyEnds } from '../../lessons/earlyEnds';
import { computeCorrectResponse } from '../../lessons/questions/computeCorrectResponse';
import type { LoadedLesson } from '../../lessons/readLesson';
import { readLesson } from '../../lessons/readLesson';
import { finishSceneDryRun } from '../../lessons/sceneDryRun';
import { instantiateLesson } from '../../lessons/templates/instantiate';
import { recordVariants } from '../../lessons/templates/recordVariants';
import { recordCrashAtStop } from '../../lessons/testing/crashAtStop';
import type { QuestionResponse } from '../../lessons/types';
import { CURRENT_REVISION } from '../../scenario/versions/formerReleases';
import { gradeAtOnce, toSubmissionUrl, unwrap } from '../testing/sampleHomework';

const { scenario, stop } = await recordCrashAtStop();
const because = 'No leader was elected within {{lengthMs}}.';
const ELECTED = {
  until: { atMs: Math.floor(stop.us / 1000) },
  ask: {
    text: 'Will a new leader be elected?',
    options: [
      { text: 'Yes', right: { when: 'seated' }, because },
      { text: 'No', right: { not: { when: 'seated' } }, because },
    ],
  },
};
const LEADER = {
  until: { atMs: (stop.us - 1) / 1000 },
  ask: { text: 'Who leads at {{endTime}}?', answer: { type: 'node', of: 'leader' } },
};
const withSecondFault = (fault: object) => ({
  ...scenario,
  commands: [scenario.commands![0], fault],
});
const INTERRUPTED = {
  ...ELECTED,
  scenario: withSecondFault({ atMs: 900.5, do: 'crash', node: 'n3' }),
  until: { atMs: 900 },
};
const [YES, NO] = [
  { type: 'choice', value: 0 },
  { type: 'choice', value: 1 },
] as const;

async function load(question: object, keys: object = {}): Promise<LoadedLesson> {
  const scenes = [{ title: 'Q', scenario, from: { atMs: 100 }, ...question }];
  return unwrap(await readLesson({ v: 1, title: 'Crashes', mode: 'homework', scenes, ...keys }));
}

async function grade(
  lesson: LoadedLesson,
  response: QuestionResponse,
  revision: number,
  more: object = {},
) {
  const answers = [
    { questionId: 'Q', instanceHash: lesson.scenes[0]!.instanceHash, response, ...more },
  ];
  const content = toSubmissionUrl({ v: 1, lesson: 'Crashes', studentId: '7', answers, revision });
  const { total, flags } = (await gradeAtOnce(lesson, [{ path: 'a.txt', content }])).students[0]!;
  return [total, ...flags.map(({ kind }) => kind)];
}

it.each([
  [ELECTED, YES, NO],
  [INTERRUPTED, YES, NO],
  [{ ...INTERRUPTED, ask: { ...ELECTED.ask, text: 'Is a new leader elected?' } }, YES, NO],
  [LEADER, { type: 'node', value: 'n3' }, { type: 'node', value: null }],
] as const)(
  'keeps the points of an earlier answer, and flags it: %#',
  async (question, right, former) => {
    const lesson = await load(question);
    expect(listEarlyEnds(lesson)).toEqual(['Q']);
    expect(computeCorrectResponse(lesson.scenes[0]!)).toEqual(former);
    const corrected = unwrap(await correctEarlyEnds(lesson));
    expect(listEarlyEnds(corrected)).toEqual([]);
    expect(await grade(corrected, right, 5)).toEqual([1]);
    expect(await grade(corrected, former, 5)).toEqual([1, 'pointsKept']);
    expect(await grade(corrected, former, CURRENT_REVISION)).toEqual([1, 'pointsKept']);
    expect(await grade(corrected, former, CURRENT_REVISION, { isCorrected: true })).toEqual([0]);
  },
);

it('corrects the explanation too', async () => {
  const { scenes } = unwrap(await correctEarlyEnds(await load(ELECTED)));
  const text = scenes[0]!.scene.ask!.options![0]!.because!;
  expect(finishSceneDryRun(scenes[0]!).fill(text)).toMatch(/^The leader at [\d.]+ ms is n3\.$/);
});

it.each([
  { until: { atMs: 150 }, ask: { ...ELECTED.ask, text: 'Is a leader elected within 50 ms?' } },
  {
    ...INTERRUPTED,
    from: { atMs: 0.5 },
    scenario: { ...scenario, commands: [{ atMs: 900.5, do: 'crash', node: 'n4' }] },
  },
  { ...LEADER, until: ELECTED.until },
  { ...LEADER, ask: { text: 'How many?', answer: { type: 'number', of: 'crashes' } } },
])('leaves an end that was typed, or whose key is right: %#', async (question) => {
  expect(listEarlyEnds(await load(question))).toEqual([]);
});

it.each(['recorded', 'unrecorded'])('keeps the %s variants', { tags: ['full'] }, async (kind) => {
  // A draw is rejected if it has no leader at the end, which depends on the range.
  const ask = { text: 'Which term?', answer: { type: 'number', of: 'attempt' } };
  const question = { ...LEADER, ask, vary: { nodes: [3, 4] } };
  const draft = await load(question, kind === 'recorded' ? { variants: {} } : {});
  const lesson = unwrap(await readLesson(unwrap(recordVariants(draft))));
  const corrected = unwrap(await correctEarlyEnds(lesson));
  expect(corrected.scenes[0]!.scene.formerUntil).toEqual(LEADER.until);
  expect(corrected.scenes[0]!.drawPool).toEqual(lesson.scenes[0]!.drawPool);
  for (const id of ['1', '2', '3', '4', '5']) {
    const [before, after] = [
      await instantiateLesson(lesson, id),
      await instantiateLesson(corrected, id),
    ];
    expect(unwrap(after).scenes[0]!.scenario).toEqual(unwrap(before).scenes[0]!.scenario);
  }
});

it(
  'corrects the key of every variant, however long its election takes',
  { tags: ['full'] },
  async () => {
    const corrected = unwrap(
      await correctEarlyEnds(await load({ ...ELECTED, vary: { ids: true } })),
    );
    for (const id of ['1', '2', '3', '4', '5', '6']) {
      const { scenes } = unwrap(await instantiateLesson(corrected, id));
      expect(computeCorrectResponse(scenes[0]!)).toEqual(YES);
    }
  },
);
