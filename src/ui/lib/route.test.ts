/** Tests which route a URL names. */
import { expect, it } from 'vitest';
import type { Route } from './route';
import { formatRoute, getRouteUrl, hideLabCode, parseRoute } from './route';

const SITE = 'https://example.org/conclave/';
const parse = (url: string): Route => parseRoute(new URL(url, SITE));

it.each<[string, Route]>([
  ['', { kind: 'start' }],
  ['#code', { kind: 'code' }],
  ['#learn', { kind: 'index', view: 'learn' }],
  ['#practice', { kind: 'index', view: 'practice' }],
  ['#teach', { kind: 'index', view: 'teach' }],
  ['#grade', { kind: 'index', view: 'grade' }],
  ['#learn=course/1', { kind: 'lesson', id: 'course/1' }],
  ['#lecture=3', { kind: 'lecture', id: '3' }],
  ['#practice=ring', { kind: 'practice', id: 'ring' }],
  ['#practice=ring&instance=a%26b', { kind: 'practice', id: 'ring', instance: 'a&b' }],
  ['#scenario=raft/typical', { kind: 'scenario', id: 'raft/typical' }],
  ['#assignment=bully', { kind: 'assignment', id: 'bully' }],
  ['#assignment=', { kind: 'assignment', id: '' }],
  ['?lesson=week%201.json', { kind: 'hostedLesson', path: 'week 1.json' }],
  ['#l=abc', { kind: 'lessonLink', fragment: '#l=abc' }],
  ['#h=abc', { kind: 'submission', fragment: '#h=abc' }],
  ['#s=abc', { kind: 'run', fragment: '#s=abc' }],
  ['#s=abc&lab=ring', { kind: 'run', fragment: '#s=abc', lab: 'ring' }],
  ['#kept=1&lab=', { kind: 'run', fragment: '#kept=1', lab: '' }],
  ['#teacher', { kind: 'run', fragment: '#teacher' }],
])('parses and formats "%s"', (url, route) => {
  expect(parse(url)).toEqual(route);
  expect(formatRoute(route)).toBe(url);
});

it.each([
  ['?course=7#', ''],
  ['#learn=', '#learn'],
  ['#practice&from=mail', '#practice'],
  ['#practice=ring&instance=', '#practice=ring'],
  ['?lesson=week.json#s=abc', '#s=abc'],
])('reads "%s" as "%s"', (url, usual) => {
  expect(formatRoute(parse(url))).toBe(usual);
});

it('keeps the query parameters of the host, but not a hosted lesson', () => {
  const base = `${SITE}?lesson=old.json&course=7#s=abc`;
  expect(getRouteUrl({ kind: 'code' }, base)).toBe(`${SITE}?course=7#code`);
  expect(getRouteUrl(parse('?lesson=new.json'), base)).toBe(`${SITE}?course=7&lesson=new.json`);
});

it('shows only the assignment of a run with a lab’s code', () => {
  const fragments = ['#s=abc&lab=ring', '#s=abc&lab=', '#s=abc'];
  expect(fragments.map(hideLabCode)).toEqual(['#assignment=ring', '#code', '#s=abc']);
});
