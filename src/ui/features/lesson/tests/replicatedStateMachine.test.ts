/** Checks that the servers' logs and tables in the Consul lesson show what its texts say. */
import { expect, it } from 'vitest';
import { buildStageScene } from '../../../../drawing/buildScene';
import { isBoxWithinBounds } from '../../../../drawing/geometry';
import { createTestViewOptions } from '../../../../drawing/testing/fixtures';
import type { StageScene } from '../../../../drawing/types';
import { createExportTextFormatter } from '../../../../export/exportTextFormatter';
import { loadBuiltInLesson } from '../../../../lessons/lessonCatalog';
import { branchRun } from '../../../../session/commands/branchRun';
import { createSession } from '../../../../session/createSession';
import { playLessonScene } from '../testing/playLessonScene';

const { scenes } = await loadBuiltInLesson('consul');
const findScene = (title: string) => scenes.find(({ scene }) => scene.title === title)!;

/** For each server: the applied entries, the stored entries and the lock holder. */
const summarize = ({ cards }: StageScene): readonly string[] =>
  cards.map(({ texts, shapes }) => {
    const applied = shapes.filter(({ role }) => role === 'check').length;
    const stored = texts.filter(({ text }) => /^\d+$/.test(text)).length;
    return `${applied}/${stored} ${texts.at(-1)!.text}`;
  });

it.each([
  ['Three servers, three copies', '3/3 free', '3/3 free', '3/3 free'],
  ['The Raft leader orders the commands', '3/3 free', '3/5 free', '3/3 free'],
  ['Commit, then apply', '3/5 free', '5/5 n1', '3/5 free'],
  ['Same log, same table', '5/5 n1', '5/5 n1', '5/5 n1'],
  ['One server falls behind', '7/7 n2', '7/7 n2', '0/5 –'],
  ['The log survives a crash', '7/7 n2', '7/7 n2', '0/5 free'],
  ['Replaying the log', '7/7 n2', '7/7 n2', '5/5 n1'],
  ['Catching up', '7/7 n2', '7/7 n2', '7/7 n2'],
])('“%s” ends with %s, %s and %s', (title, ...servers) => {
  const scene = findScene(title);
  const { draw } = playLessonScene(scene, scenes.indexOf(scene), scenes).moments.at(-1)!;
  expect(summarize(draw('phone'))).toEqual(servers);
  expect(summarize(draw('laptop'))).toEqual(servers);
});

function openRun() {
  const { scenario, algorithm } = findScene('Catching up');
  const run = createSession({ ...scenario, view: { replicas: true } }, algorithm);
  run.seekUs(406_000);
  const { words } = createExportTextFormatter(run);
  const draw = (width: number, height: number) =>
    buildStageScene(run, createTestViewOptions({ width, height, words })).cards;
  return { run, draw };
}

it('shows the same last indexes of every log in a small view', () => {
  const cards = openRun().draw(360, 250);
  expect(cards.slice(1).map(({ texts }) => texts.map(({ text }) => text).join(' '))).toEqual([
    'Log 4 acquire n1 5 acquire n2 6 release n1 7 acquire n2 Table sessions n1 n2 lock n2',
    'Log 4 acquire n1 5 acquire n2 Table sessions n1 n2 lock n1',
  ]);
  expect(cards.every(({ box }) => isBoxWithinBounds(box, 360, 250))).toBe(true);
});

it('draws the usual card if the columns do not fit', () => {
  expect(openRun().draw(280, 400)).toHaveLength(1);
});

it('keeps the logs and tables when the student branches off', () => {
  expect(branchRun(openRun().run).scenario.view).toEqual({ replicas: true });
});
