/** Builds the data for the presenter's window from the current lesson or run. */
import type { App } from '../../state/context/app';
import { lookNow } from './looks';
import { pressNow } from './presenter';
import { ROOM_ACTS, blockedNow } from './roomActs';
import { roomStore } from './roomStore';
import type { Notes } from './notes';

export function notedNow(app: App, startedMs: number | null): Notes {
  const { session, stores } = app;
  const { standing } = stores.lesson.getState();
  const blocked = Object.fromEntries(ROOM_ACTS.map((act) => [act.id, blockedNow(app, act)]));
  const both = {
    startedMs,
    next: pressNow(app) ?? 'beat',
    playing: stores.player.getState().playing,
    dark: roomStore.getState().dark,
    look: lookNow(stores),
    blocked: blocked as Notes['blocked'],
  } as const;
  if (standing === null) {
    const { name, notes = '' } = session.scenario;
    const ran = app.algorithms.find(({ id }) => id === session.algorithm.id);
    return {
      ...both,
      title: name ?? ran?.name ?? '',
      scenes: [],
      at: 0,
      notes,
      ask: null,
      task: null,
    };
  }
  const { loaded, at, run } = standing;
  const { title, scenes } = loaded.lesson;
  const { notes = '', ask, task } = scenes[at] ?? {};
  const fill = (text: string): string => run?.fill(text) ?? text;
  return {
    ...both,
    title,
    at,
    scenes: scenes.map((scene) => scene.title),
    notes: fill(notes),
    ask:
      ask === undefined
        ? null
        : {
            text: fill(ask.text),
            options: ask.options.map(({ text, because }, index) => ({
              text: fill(text),
              because: fill(because),
              right: run?.options[index]?.met === true,
            })),
          },
    task: task === undefined ? null : { text: fill(task.text), hint: fill(task.hint ?? '') },
  };
}
