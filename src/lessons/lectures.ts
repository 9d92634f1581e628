/** The ready lectures, which present the scenes of built-in lessons. */
import { formatShortLink } from '../scenario/links/shortLinks';

export interface Lecture {
  readonly id: string;
  readonly title: string;
  /** The IDs of the lessons whose scenes are presented, in order. */
  readonly lessons: readonly string[];
}

export const LECTURES: readonly Lecture[] = [
  { id: '1', title: 'Why elect a leader?', lessons: ['course/1-start-here'] },
  { id: '2', title: 'Rings and Bully', lessons: ['ring', 'franklin', 'bully'] },
  { id: '3', title: 'Raft', lessons: ['raft', 'course/7-why-every-rule-matters'] },
  {
    id: '4',
    title: 'Leases in practice',
    lessons: ['course/2-leases-and-clocks', 'zookeeper', 'course/3-the-herd'],
  },
];

export const getLectureProgressId = (id: string): string =>
  `file ${formatShortLink('lecture', id)}`;
