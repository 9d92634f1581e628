/**
 * Tests that lesson titles, progress and share links stored by former releases still work. Those
 * releases created the links, so never regenerate them.
 */
import { expect, it } from 'vitest';
import { loadScenarioDocument, loadScenarioLink } from '../../../scenario/loadScenario';
import { findVersionWarning } from '../../../scenario/versions/versionWarning';
import { addVersionsToScenario } from '../../../scenario/versions/simulatorVersions';
import { createSession } from '../../../session/createSession';
import { findLessonByTitle, findTaskByTitle } from '../../../lessons/findByCurrentOrFormerTitle';
import { startGradingAnswers, findLessonTitleInAnswers } from '../../../grading/tasks/grading';
import { loadLessonCatalog } from '../../../lessons/lessonCatalog';
import { readTaskSolutions } from '../../../lessons/readTaskSolutions';
import { FIVE_WAYS_LECTURE } from '../../../lessons/fiveWaysLecture';
import formerLectureScenes from '../../../lessons/formerLectureScenes.json';
import { LECTURES, loadLectureScenes } from '../../../lessons/lectures';
import formerSceneTitles from '../../../lessons/formerSceneTitles.json';
import { parseLessonProgress } from '../../state/stores/lessonProgress';
import { parseLessonDraft } from '../../features/lesson-editor/drafts/lessonDraft';

const lessons = await loadLessonCatalog();

/** Lesson ID, lesson title, scene index (as in stored progress) and task title. */
const TASKS = [
  ['course/1-start-here', 'Start here: one leader, and what can go wrong', 4, 'Crash the leader'],
  ['course/1-start-here', 'Start here: one leader, and what can go wrong', 6, 'Who is missing?'],
  ['course/1-start-here', 'Start here: one leader, and what can go wrong', 8, 'Tear it yourself'],
  ['course/3-the-herd', 'The herd: one dies, and everybody wakes up', 3, 'A quiet end'],
  [
    'course/4-reads-from-an-old-leader',
    'Reads from an old leader',
    4,
    'Make a user read an old value',
  ],
  ['course/5-what-a-leader-costs', 'What a leader costs', 3, 'Get rid of it'],
  ['raft', 'Raft: whoever a majority votes for leads', 4, 'Make n4 the leader'],
  ['bully', 'Bully: the highest number that answers leads', 3, 'Let n3 lead'],
  ['ring', 'Ring: the number that comes all the way round leads', 3, 'Close the ring'],
  ['paxos', 'Paxos: a majority promises, then a majority accepts', 4, 'End the duel'],
  [
    'zookeeper-fle',
    'ZooKeeper FLE: the longest log wins, then the highest number',
    4,
    'Let n3 lead',
  ],
  ['zookeeper', 'ZooKeeper: whoever stands first in the queue leads', 3, 'A polite leader'],
  ['chubby', 'Chubby: a majority lends the lead for a few seconds', 3, 'Two masters'],
  ['consul', 'Consul: whoever holds the lock leads', 3, 'Give it back'],
  ['kubernetes', 'Kubernetes Lease: whoever keeps its name in the record leads', 3, 'Two at once'],
  ['kubernetes', 'Kubernetes Lease: leader election through the API server', 3, 'Split brain'],
  ['etcd', 'etcd: whoever holds the oldest key leads', 3, 'Third in the queue'],
] as const;

/**
 * A share link that submits an unsolved answer, with no user actions. It was made for the task that
 * release 0.1.0 called "Tear it yourself".
 */
const UNSOLVED_ANSWER =
  '#s=VY7BbsMgDIZfBfmcQ0KbteG4-07bC5jEBDRqJKCNqijvPrOeysn68ff536HMxJhDArPDA4zuAOOacqj-BgYyugodcFqogBk7KESL5KOEgUMNGBsYCRfKkvMJjg7uXEP8EuCjlycB1rZFD2IZhv7ai8lj8UKcrZ711U5uoqE_XSbnhssZnSUahlH3U_PdxP4v4DWwTO8ldTvAZWsFdqhYfkX7Q5hVqOqZ7rlQdNI3UimJ5e-7Yq7KUyajEpN6te8U8qI2j1XNyGpNasuJVwHtU6DPZOE4_gA';
const SOLVED_BULLY_ANSWER =
  '#s=jZCxboQwDIZfBXnOAMdxFLZ2bp-g6mCwgaghSEm4E0K8e-1rO9x2mSLb3-_f_w6xZ4_BLtDucIX2ZADduASbphla6FbnNjDgF-IIbWUgMpM0Ci1yui3hW0lih9uHTBT5YcB6myw6bThG4iCAr0A6_TLP6EkGP3fApMQpzw3IwtF6GZukK9IkfqAPGKe_5f8KDxQOSbWLJ_kzHF8GVp-sU4lLLk88YVKjfGUvn7JujIgI18KlpvplqJGQKhqo6TkfhqbiE5XEeC70oFnOu-Ne9svvMb9C5X28qcsdEkYJC945Zb7MNBkx5zjGRZ2_adRtlibOJjtOHGVqnTsOUsKU_crEOxaF6zZhXgnhOH4A';
/** Made by release 0.3.0, which called the task "Split brain". */
const SOLVED_KUBERNETES_ANSWER =
  '#s=TVDLasMwEPwVsWcdbCfOw7dCLqUtBHosPaytJRaxpSDJDsX43zsCU3rS7uzuzGgWip04DtZTs9BMTaWJh5sPNvUjNXSfWglOkkTS5LzB2-w0RRGD6RHggwOPQBcahKNcpsDJeveRF4ui0BTEyfMibAbrJMPVBqfwcxUomw1cNXV-HNkZ9F8LccqD8nzGNgzdrINkjzFUDfxCeoqy-ULrKlq_NU0u2SFfHqCTSTlldzKLQ1HuTnsNltjjguuTSHmuqs5URkxdsLSmPB6KujaH9rQnXI-cyXHvYAAVfv8voH3md_EpIe8kjnfQfj4Gm1QbGI41YonRZ-tvf1mq9xxVo5CYkaBkkC5nplIf_HTr8Yp6ub6qKGEG87r-Ag';
/**
 * A run of the `bully/lowest-notices` scenario in which the new leader crashes right after the
 * timeout that elects it.
 */
const CRASH_AFTER_TIMEOUT =
  '#s=bVLBboMwDP2VyOeoKl2hwD_s1tu0g0lMiQbORgKoqvj3Oajtetglil6e_fyec4NgiHF0HuobzFAfNDAOBDWcO1K9XyhExT46Q6FWUbDFjwIZDAQasL_40cVukIJm6vurYOwtBahzDYHIykMmoGMXHfZJpSe0NArOOawajB8GZCsVHzfA-C6X436vwcpIYEYM3b3no-LByp-s6AbyU3zhZa-802FXVqUM28akm2mQmS-OhdiJspT9p3Ufc_0UH51rt1Yi-O0dx2Rj6Sh1CIRRXP5JH1MsSenpJOB1e1CppaTIvvH2qrDxMykXlQsKezfTTp07jCp6_6WyvfqZJHvnOWhVKOSw0ChEtupNTvYTGxqIY9jBKjHiNhTNgsgWKy3WxI1shbLKVm2LZVGUBZmywXZ_xNxUVBWnQ5lWMIjTrZolFbnJJ3hZbLauvw';

/** Returns stored progress as this release reads it. */
function migrate(id: string, at: number, of: number) {
  return parseLessonProgress(JSON.stringify([{ id, at, of, tried: { [at]: true } }]))[0]!;
}

const ADDED_IN_THIRD_RELEASE = [
  'A false suspicion',
  'The replicated log',
  'The FLP result',
  'Getting around FLP',
  'The textbook example',
];
const SCENE_TITLES = Object.fromEntries(
  Object.entries(formerSceneTitles).map(([id, titles]) => [
    id,
    titles.filter((title) => !ADDED_IN_THIRD_RELEASE.includes(title)),
  ]),
);

it.each([SCENE_TITLES, formerSceneTitles].flatMap((one) => Object.entries(one)))(
  '%s: keeps progress with its scenes',
  (id, titles) => {
    const { scenes } = lessons.find((lesson) => lesson.id === id)!;
    for (const [index, title] of titles.entries()) {
      const { at, of, tried } = migrate(id, index, titles.length);
      expect({ title: scenes[at]?.title, of, tried }).toEqual({
        title,
        of: scenes.length,
        tried: { [at]: true },
      });
      expect(migrate(id, at, of), 'progress that is current').toEqual({ id, at, of, tried });
    }
    expect(migrate(id, titles.length, titles.length).at, 'a complete lesson').toBe(scenes.length);
  },
);

it('keeps the position in a lecture, and starts a lesson that was only opened at its new beginning', () => {
  const scenes = ['ring', 'franklin', 'bully'].flatMap(
    (id) => lessons.find((one) => one.id === id)!.scenes,
  );
  expect(scenes[migrate('file #lecture=2', 8, 12).at]?.title).toBe('Electing a coordinator');
  expect(parseLessonProgress('[{"id":"raft","at":0,"of":6,"tried":{}}]')[0]?.at).toBe(0);
});

it('keeps the position in the Raft lecture, which no longer has its last two scenes', async () => {
  const { scenes } = (await loadLectureScenes(LECTURES.find(({ id }) => id === '3')!)).lesson;
  const former = [
    ...formerSceneTitles.raft,
    ...formerSceneTitles['course/7-why-every-rule-matters'],
  ];
  const places = [...scenes.map(({ title }) => title), 'end'];
  const moved = former.map((_, at) => places[migrate('file #lecture=3', at, former.length).at]);
  expect(moved).toEqual([...former.slice(0, -2), 'end', 'end']);
  expect(places).not.toContain('Rules that seem unnecessary');
});

it('keeps a position of 0.4 in the lecture on the five main algorithms', async () => {
  const { scenes } = (await loadLectureScenes(FIVE_WAYS_LECTURE)).lesson;
  const former = Object.values(formerLectureScenes['five-ways']).flat();
  const moved = [...former.keys(), 52].map((at) => migrate('file #lecture=five-ways', at, 52).at);
  expect(moved.map((at) => scenes[at]?.title)).toEqual([...former, undefined]);
  // Three sections have a scene titled "The problem".
  expect([moved[0], moved[8], moved[16], moved[52]]).toEqual([1, 11, 21, scenes.length]);
  expect(migrate('file #lecture=five-ways', 8, scenes.length).at, 'current progress').toBe(8);
});

it.each([
  ['raft', 5],
  ['course/1-start-here', 18],
])('%s: stays complete for those who finished its first %i scenes', (id, count) => {
  const { length } = lessons.find((lesson) => lesson.id === id)!.scenes;
  expect(migrate(id, count, count)).toMatchObject({ at: length, of: length });
});

it.each(TASKS)(
  '%s: finds the lesson "%s" and its task at scene %i',
  async (id, title, storedIndex, task) => {
    const index = migrate(id, storedIndex, SCENE_TITLES[id]!.length).at;
    const entry = findLessonByTitle(lessons, title);
    expect(entry?.id).toBe(id);
    const lesson = await entry!.load();
    expect(lesson.scenes.indexOf(findTaskByTitle(lesson.scenes, task)!)).toBe(index);
    const solutions = readTaskSolutions({ [task]: [] }, lesson);
    expect(solutions.ok && [...solutions.value.keys()]).toEqual([
      lesson.scenes[index]?.scene.title,
    ]);
  },
);

it.each([
  { link: UNSOLVED_ANSWER, task: 'Partition the network yourself', solved: false },
  { link: SOLVED_BULLY_ANSWER, task: 'Make n3 the leader', solved: true },
  { link: SOLVED_KUBERNETES_ANSWER, task: 'Stale leader', solved: true },
])(
  'grades an answer to the renamed task $task (solved: $solved)',
  async ({ link, task, solved }) => {
    const lesson = await findLessonByTitle(lessons, findLessonTitleInAnswers(link))!.load();
    const grading = startGradingAnswers(lesson, link);
    while (!grading.advance());
    expect(grading.answers).toMatchObject([{ task, solved }]);
  },
);

it('keeps an action behind the Bully timeout that it followed', async () => {
  const loaded = await loadScenarioLink(CRASH_AFTER_TIMEOUT);
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const { scenario, algorithm, at, made, saved } = loaded.value;
  const session = createSession(scenario, algorithm, at?.event, () => []);
  expect(session.commands.at(-1)?.outcome).toMatchObject({
    effect: 'done',
    targets: ['n4'],
    event: session.playhead.event - 1,
  });
  expect(session.leadershipPeriods).toHaveLength(2);
  expect(findVersionWarning(loaded.value)?.problem).toContain('older version');

  const file = await loadScenarioDocument(addVersionsToScenario(saved!.scenario, made!), 'file');
  expect(file.ok && file.value.scenario).toEqual(scenario);
});

it('reads a stored draft with an unfinished question', () => {
  const options = [
    { text: 'Yes', right: { when: 'seated' }, because: '' },
    { text: '', right: { not: { when: 'seated' } }, because: '' },
  ];
  const scene = { title: '', scenario: 'raft/old-leader', say: '', ask: { text: '', options } };
  const stored = JSON.stringify({ keys: ['a'], lesson: { v: 1, title: '', scenes: [scene] } });
  expect(parseLessonDraft(stored)).toEqual({
    variants: {},
    title: '',
    scenes: [{ ...scene, key: 'a' }],
  });
});

it('reads stored progress and a stored draft', () => {
  const [place] = parseLessonProgress(
    '[{"id":"course/1-start-here","at":8,"of":18,"tried":{"0":true}}]',
  );
  const { scenes = [] } = lessons.find(({ id }) => id === place?.id) ?? {};
  expect(scenes[place!.at]?.task).toBeDefined();
  const answered = scenes.findIndex(({ title }) => title === 'Three servers, no leader');
  expect(place?.tried).toEqual({ [answered]: true });
  expect(scenes[answered]?.ask).toBeDefined();

  const draft = parseLessonDraft(
    '{"keys":["a"],"lesson":{"v":1,"title":"Week 3","scenes":[{"title":"Crash","scenario":"bully/leader-crashes"}]}}',
  );
  expect(draft).toEqual({
    variants: {},
    title: 'Week 3',
    scenes: [{ key: 'a', title: 'Crash', scenario: 'bully/leader-crashes' }],
  });
});
