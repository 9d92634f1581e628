/** Test fixtures for grading homework: simulated students, and a class of 120 with its expected grades. */
import { strToU8, zipSync } from 'fflate';
import homeworkDocument from '../../../examples/homework.json';
import type { Result } from '../../scenario/types';
import { getCandidateIds } from '../../scenario/expandNodeList';
import { gradeHomework } from '../homework/gradeHomework';
import type { Flag, ClassGrades, StudentGrade } from '../gradeTypes';
import { readRoster } from '../rosters/roster';
import type { HomeworkSubmission, SubmittedAnswer } from '../../lessons/submission';
import {
  encodeSubmissionLink,
  formatSubmissionFile,
  getUserCommands,
} from '../../lessons/submission';
import type { InputFile } from '../submissions/submissionFiles';
import { computeCorrectResponse } from '../../lessons/questions/computeCorrectResponse';
import type { LoadedLesson, LoadedLessonScene } from '../../lessons/readLesson';
import { readLesson } from '../../lessons/readLesson';
import { playLessonSceneWithCommands } from '../../lessons/sceneCheckReport';
import { startSceneDryRun } from '../../lessons/sceneDryRun';
import { instantiateLesson } from '../../lessons/templates/instantiate';

export function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.value;
}

/** Loads `examples/homework.json`, whose scenes are worth 2, 2, 1 and 1 points. The last is a task. */
export const loadSampleHomework = async (change: object = {}): Promise<LoadedLesson> =>
  unwrap(await readLesson({ ...homeworkDocument, ...change }));

/** Solves the task by crashing the two nodes with the highest IDs. */
function solveTask(scene: LoadedLessonScene): Pick<SubmittedAnswer, 'commands'> {
  const dryRun = startSceneDryRun(scene);
  while (dryRun.from === null && !dryRun.advance());
  const from = dryRun.from!;
  const nodes = getCandidateIds(scene.scenario.nodes).toSorted((a, b) => Number(b) - Number(a));
  const atMs = Math.ceil(from.us / 1000) + 10;
  const commands = nodes.slice(0, 2).map((node) => ({ atMs, do: 'crash', node }) as const);
  return {
    commands: getUserCommands(playLessonSceneWithCommands(scene, from, commands).toScenario()),
  };
}

/** Returns the submission of a student who got everything right. */
export async function solveHomework(
  lesson: LoadedLesson,
  studentId: string,
): Promise<HomeworkSubmission> {
  const { scenes } = unwrap(await instantiateLesson(lesson, studentId));
  const answers = scenes.map((scene): SubmittedAnswer => {
    const { questionId, instanceHash } = scene;
    const work = scene.scene.task ? solveTask(scene) : { response: computeCorrectResponse(scene)! };
    return { questionId, instanceHash, ...work };
  });
  return { v: 1, lesson: lesson.lesson.title, studentId, createdAtMs: 2000, answers };
}

export const changeAnswer = (
  submission: HomeworkSubmission,
  at: number,
  change: Partial<SubmittedAnswer>,
): HomeworkSubmission => ({
  ...submission,
  answers: submission.answers.with(at, { ...submission.answers[at]!, ...change }),
});

export const toSubmissionUrl = (submission: HomeworkSubmission): string =>
  `https://conclave.example.org/${unwrap(encodeSubmissionLink(submission))}`;

export async function gradeAtOnce(
  lesson: LoadedLesson,
  files: readonly InputFile[],
  roster?: string,
): Promise<ClassGrades> {
  const grading = gradeHomework(
    lesson,
    files,
    roster === undefined ? null : unwrap(readRoster(roster)),
  );
  for (;;) {
    const step = await grading.next();
    if (step.done === true) return unwrap(step.value);
  }
}

export interface ExpectedStudent extends Pick<StudentGrade, 'id' | 'status' | 'total'> {
  readonly flags: readonly Flag['kind'][];
}

export interface SampleClass {
  /** A Canvas gradebook export. */
  readonly roster: string;
  readonly files: readonly { readonly path: string; readonly content: Uint8Array }[];
  readonly expected: readonly ExpectedStudent[];
}

const FIRST_NAMES = 'Ada Bob Chen Dana Émile Fatima Grace Hiro Inès Jon Kofi Zoë'.split(' ');
const LAST_NAMES = "Lovelace Müller O'Neil Nguyen García Smith Kowalski Tanaka Okafor Berg".split(
  ' ',
);

/** What each student does, in turn. There are 13, so that they meet every way of sending. */
const BEHAVIORS = [
  'correct',
  'wrongNumber',
  'unsolvedTask',
  'missing',
  'shares',
  'sendsCopy',
  'correct',
  'truncated',
  'mistypedId',
  'resubmits',
  'otherLesson',
  'correct',
  'editsCopy',
] as const;

/** The files through which a class submits, each of which mangles links in its own way. */
class Inbox {
  private readonly moodle: { [path: string]: Uint8Array } = {};
  private readonly canvas: { [path: string]: Uint8Array } = {};
  private mailbox = '';
  private table = 'Zeitstempel;Matrikelnummer;Antwort\r\n';

  send(at: number, first: string, last: string, id: string, url: string, file: string): void {
    const canvasName = `${last}${first}`.toLowerCase().replace("'", '');
    const from = `From ${id} Mon Oct  5 10:00:00 2026\nFrom: ${first} ${last} <private${at}@example.org>\nSubject: Homework\n`;
    const serial = Object.keys({ ...this.moodle, ...this.canvas }).length;
    const channels = [
      () =>
        (this.moodle[`${first} ${last}_${900 + at}_assignsubmission_file/${serial}.txt`] =
          strToU8(file)),
      () =>
        (this.moodle[`${first} ${last}_${900 + at}_assignsubmission_onlinetext/${serial}.html`] =
          strToU8(
            `<!DOCTYPE html><html><body><p>Here:<br><a href="${url}">${url.slice(0, 50)}…</a></p></body></html>`,
          )),
      () =>
        (this.canvas[`${canvasName}_LATE_${500 + at}_${serial}_homework.txt`] = strToU8(
          file.replaceAll('\n', '\r\n'),
        )),
      () =>
        (this.mailbox += `${from}Content-Transfer-Encoding: quoted-printable\n\n${url.replace('=', '=3D').replace(/.{70}/g, '$&=\n')}\n\n`),
      () =>
        (this.mailbox += `${from}\nhttps://eur01.safelinks.protection.outlook.com/?url=${encodeURIComponent(url)}&data=05\n\n`),
      () =>
        (this.mailbox += `${from}\nhttps://urldefense.com/v3/__${url.replace('#', '*')}__;Iw!!abc$\n\n`),
      // The spreadsheet has dropped the ID's leading zero.
      () => (this.table += `05.10.2026;${Number(id)};${url}\r\n`),
    ];
    channels[at % channels.length]!();
  }

  get files(): SampleClass['files'] {
    return [
      { path: 'moodle.zip', content: zipSync(this.moodle) },
      { path: 'submissions.zip', content: zipSync(this.canvas) },
      { path: 'inbox.mbox', content: strToU8(this.mailbox) },
      { path: 'form.csv', content: strToU8(this.table) },
    ];
  }
}

export async function createSampleClass(size = 120): Promise<SampleClass> {
  const lesson = await loadSampleHomework();
  const otherLesson = await loadSampleHomework({ title: 'Homework 2', seed: 'homework-2' });
  const getId = (at: number): string => `0${410_000 + 37 * at}`;
  const inbox = new Inbox();
  const roster = ['Student,ID,SIS User ID,SIS Login ID,Section', '    Points Possible,,,,'];
  const expected: ExpectedStudent[] = [];
  for (let at = 0; at < size; at++) {
    const id = getId(at);
    const first = FIRST_NAMES[at % FIRST_NAMES.length]!;
    const last = LAST_NAMES[Math.floor(at / FIRST_NAMES.length)]!;
    roster.push(`"${last}, ${first}",${500 + at},${id},user${at},A`);
    const send = (submission: HomeworkSubmission, cut = 0): void => {
      const texts = [toSubmissionUrl(submission), formatSubmissionFile(submission)];
      const [url = '', file = ''] = texts.map((text) => text.slice(0, text.length - cut));
      inbox.send(at, first, last, id, url, file);
    };
    const expect = (total: number | null, ...flags: Flag['kind'][]): void =>
      void expected.push({ id, status: total === null ? 'unreadable' : 'graded', total, flags });
    const solve = (as = id): Promise<HomeworkSubmission> => solveHomework(lesson, as);
    const wrongNumber = { response: { type: 'number', value: 999 } } as const;

    switch (BEHAVIORS[at % BEHAVIORS.length]!) {
      case 'correct':
        send(await solve());
        expect(6);
        break;
      case 'wrongNumber':
        send(changeAnswer(await solve(), 0, wrongNumber));
        expect(4);
        break;
      case 'unsolvedTask': {
        const own = await solve();
        send(changeAnswer(own, 3, { commands: own.answers[3]!.commands!.slice(0, 1) }));
        expect(5);
        break;
      }
      case 'missing':
        expected.push({ id, status: 'missing', total: null, flags: [] });
        break;
      case 'shares':
        send(await solve());
        expect(6, 'identical');
        break;
      case 'sendsCopy':
        send(await solve(getId(at - 1)));
        expect(0, 'otherStudent', 'identical');
        break;
      case 'truncated':
        send(await solve(), 40);
        expect(null);
        break;
      case 'mistypedId':
        send(await solve(`${id}9`));
        expect(6, 'unknownId');
        break;
      case 'resubmits':
        send(await solve());
        send({ ...changeAnswer(await solve(), 0, wrongNumber), createdAtMs: 1000 });
        expect(6);
        break;
      case 'otherLesson':
        send(await solveHomework(otherLesson, id));
        expect(null);
        break;
      case 'editsCopy': {
        // Without responses, the points do not depend on which answers happen to coincide.
        const copy = await solve(getId(at - 1));
        const answers = copy.answers.map(({ questionId, instanceHash }) => ({
          questionId,
          instanceHash,
        }));
        send({ ...copy, studentId: id, answers });
        expect(0, 'otherStudent');
        break;
      }
    }
  }
  roster.push('"Student, Test",9999,,5f2c9a,A');
  return { roster: `${roster.join('\n')}\n`, files: inbox.files, expected };
}
