/** A student's answer names its lesson by title, so answers made before a lesson was renamed carry the old title. */

/** The ID of each renamed built-in lesson, by its released title. Only lessons with a task can have answers. */
export const FORMER_TITLES: ReadonlyMap<string, string> = new Map([
  ['The herd: one dies, and everybody wakes up', 'course/3-the-herd'],
  ['Reads from an old leader', 'course/4-reads-from-an-old-leader'],
  ['What a leader costs', 'course/5-what-a-leader-costs'],
  ['Bully: the highest number that answers leads', 'bully'],
  ['Chubby: a majority lends the lead for a few seconds', 'chubby'],
  ['Consul: whoever holds the lock leads', 'consul'],
  ['etcd: whoever holds the oldest key leads', 'etcd'],
  ['Kubernetes Lease: whoever keeps its name in the record leads', 'kubernetes'],
  ['Paxos: a majority promises, then a majority accepts', 'paxos'],
  ['Raft: whoever a majority votes for leads', 'raft'],
  ['Ring: the number that comes all the way round leads', 'ring'],
  ['ZooKeeper FLE: the longest log wins, then the highest number', 'zookeeper-fle'],
  ['ZooKeeper: whoever stands first in the queue leads', 'zookeeper'],
]);

/** Finds the lesson that has this title, or else the one that used to have it. */
export function findLessonByTitle<T extends { readonly id: string; readonly title: string }>(
  lessons: readonly T[],
  title: string | null,
): T | undefined {
  if (title === null) return undefined;
  return (
    lessons.find((lesson) => lesson.title === title) ??
    lessons.find(({ id }) => id === FORMER_TITLES.get(title))
  );
}
