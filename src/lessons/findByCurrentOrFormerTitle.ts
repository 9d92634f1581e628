/**
 * Finds lessons and tasks by their current or former titles. Answers and solutions files refer to
 * them by title, so files saved before a rename carry the old title.
 */
import type { LoadedLessonScene } from './readLesson';

/**
 * Maps the former title of each renamed built-in lesson to its ID. Lessons without a task are
 * omitted because they cannot have answers.
 */
export const FORMER_LESSON_TITLES: ReadonlyMap<string, string> = new Map([
  ['The herd: one dies, and everybody wakes up', 'course/3-the-herd'],
  ['Reads from an old leader', 'course/4-reads-from-an-old-leader'],
  ['What a leader costs', 'course/5-what-a-leader-costs'],
  ['Bully: the highest number that answers leads', 'bully'],
  ['Chubby: a majority lends the lead for a few seconds', 'chubby'],
  ['Chubby: leases, sessions and locks', 'chubby'],
  ['Consul: whoever holds the lock leads', 'consul'],
  ['etcd: whoever holds the oldest key leads', 'etcd'],
  ['Kubernetes Lease: whoever keeps its name in the record leads', 'kubernetes'],
  ['Kubernetes Lease: leader election through the API server', 'kubernetes'],
  ['Paxos: a majority promises, then a majority accepts', 'paxos'],
  ['Raft: whoever a majority votes for leads', 'raft'],
  ['Ring: the number that comes all the way round leads', 'ring'],
  ['ZooKeeper FLE: the longest log wins, then the highest number', 'zookeeper-fle'],
  ['ZooKeeper FLE: how the ensemble elects its own leader', 'zookeeper-fle'],
  ['ZooKeeper: whoever stands first in the queue leads', 'zookeeper'],
  ['ZooKeeper: leader election with ephemeral sequential znodes', 'zookeeper'],
]);

/** Maps the former title of each renamed built-in task to its current title. */
const FORMER_TASK_TITLES: ReadonlyMap<string, string> = new Map([
  ['Who is missing?', 'Safety and liveness'],
  ['Tear it yourself', 'Partition the network yourself'],
  ['A quiet end', 'A crash with no notifications'],
  ['Make a user read an old value', 'Cause a stale read'],
  ['Get rid of it', 'Replace the faulty leader'],
  ['Let n3 lead', 'Make n3 the leader'],
  ['Two at once', 'Stale leader'],
  ['Split brain', 'Stale leader'],
  ['Close the ring', 'Repair the ring'],
  ['A polite leader', 'Graceful handover'],
  ['Give it back', 'Voluntary release'],
]);

/** Finds a lesson by its current title, falling back to former titles. */
export function findLessonByTitle<T extends { readonly id: string; readonly title: string }>(
  lessons: readonly T[],
  title: string | null,
): T | undefined {
  if (title === null) return undefined;
  return (
    lessons.find((lesson) => lesson.title === title) ??
    lessons.find(({ id }) => id === FORMER_LESSON_TITLES.get(title))
  );
}

/** Finds the lesson step that has the task with this title. Former titles also match. */
export function findTaskByTitle(
  scenes: readonly LoadedLessonScene[],
  title: string | undefined,
): LoadedLessonScene | undefined {
  if (title === undefined) return undefined;
  const tasks = scenes.filter(({ scene }) => scene.task !== undefined);
  return (
    tasks.find(({ scene }) => scene.title === title) ??
    tasks.find(({ scene }) => scene.title === FORMER_TASK_TITLES.get(title))
  );
}
